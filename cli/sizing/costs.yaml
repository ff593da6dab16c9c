# What the acts of people cost, for `onehall size`. `make bench ARGS=size` writes such a file.
measured: 2026-12-24
machine: two shared cores of an AMD EPYC, Debian 12, Python 3.11, one process of each kind

# processor time in milliseconds
milliseconds:
  filing:
    database: 9.7
    cases: 8.1
    gateway: 7.0
    broker: 6.8
    sender-notify: 6.0
    identity: 3.2
    notify: 3.0
    rating: 2.7
    relay-cases: 1.5
    relay-identity: 0.2
    logout-identity: 0.1
    registries-cases: 0.1
    relay-rating: 0.1
  page:
    gateway: 5.9
    cases: 3.7
    database: 1.7
    broker: 1.5
    identity: 0.1
    rating: 0.1
    registries-cases: 0.1
    relay-cases: 0.1
    relay-identity: 0.1
  sign-in:
    identity: 85.0
    gateway: 38.2
    database: 38.0
    broker: 28.0
    notify: 13.0
    sender-notify: 9.5
    cases: 7.8
    relay-identity: 3.8
    relay-cases: 1.8
    rating: 1.2
    logout-identity: 1.0
    registries-cases: 0.5
    relay-rating: 0.5
    webhooks-cases: 0.2

# bytes in the databases, with their indexes. Most of those of a sign-in are deleted within a month
stored:
  filing: 6430
  page: 0
  sign-in: 8400

# bytes of log lines
logged:
  filing: 1720
  page: 280
  sign-in: 4010

# memory of one process after this work
megabytes:
  relay-identity: 67
  relay-cases: 67
  relay-rating: 67
  webhooks-cases: 68
  logout-identity: 92
  registries-cases: 94
  sender-notify: 98
  identity: 153
  cases: 173
  notify: 100
  rating: 93
  gateway: 140

# seconds to restore a platform with so many cases: its databases, its files, and the start.
# Other programs used 1.7 to 1.9 of the two cores meanwhile, so a quiet machine needs less
restored:
  10000:
    documents: 1000
    gigabytes: 0.143
    databases: 6.2
    files: 0.7
    start: 120.7
  50000:
    documents: 5000
    gigabytes: 0.379
    databases: 26.6
    files: 8.2
    start: 98.7
  200000:
    documents: 20000
    gigabytes: 1.201
    databases: 115.5
    files: 102.0
    start: 247.3

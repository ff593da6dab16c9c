# The Secrets that the base refers to, by name and key, and what each value is. No manifest, on purpose: create them
# with your own tool (External Secrets, SOPS, kubectl create secret). `make check` holds every reference against it.
# one account of the broker for each process (docs/operate/install/broker.md)
onehall-broker-relay-identity:
  uri: amqps://relay-identity:password@host:5671/
  management: https://relay-identity:password@host:15671
onehall-broker-relay-cases:
  uri: amqps://relay-cases:password@host:5671/
  management: https://relay-cases:password@host:15671
onehall-broker-relay-rating:
  uri: amqps://relay-rating:password@host:5671/
  management: https://relay-rating:password@host:15671
onehall-broker-webhooks-cases:
  uri: amqps://webhooks-cases:password@host:5671/
onehall-broker-identity:
  uri: amqps://identity:password@host:5671/
  management: https://identity:password@host:15671
onehall-broker-cases:
  uri: amqps://cases:password@host:5671/
onehall-broker-notify:
  uri: amqps://notify:password@host:5671/
onehall-broker-rating:
  uri: amqps://rating:password@host:5671/
onehall-broker-gateway:
  uri: amqps://gateway:password@host:5671/
onehall-broker-operator: # for `onehall events`
  uri: amqps://operator:password@host:5671/
onehall-database-identity:
  url: postgresql://identity:password@host:5432/identity
onehall-database-cases:
  url: postgresql://cases:password@host:5432/cases
onehall-database-notify:
  url: postgresql://notify:password@host:5432/notify
onehall-database-rating:
  url: postgresql://rating:password@host:5432/rating
onehall-rpc:
  secret: 32 random bytes in hexadecimal, the same for gateway and services
onehall-cookie:
  key: 32 random bytes in base64url, encrypts what the gateway and identity store of tokens
  other: only while `key` changes, the other one of the two (docs/operate/run/keys.md)
onehall-registry:
  url: the register of persons, https://host; without this Secret nobody rises by it
  client-id: what it knows us by
  client-secret: its secret for that
onehall-company-registry:
  url: the company register, https://host; without this Secret only clerks confirm representatives
  client-id: our client id there
  client-secret: our secret there
onehall-evidence: # only where registers of evidence are asked (onehall registry add)
  secrets: by register, what it knows us by, hospital=secret,households=secret
onehall-files: # with a bucket of Alibaba, Huawei or Tencent set ONEHALL_FILES_BUCKET_IN_HOST=true, too
  url: where files that people hand in are kept, s3://bucket/prefix
  options: 'options of that file system as JSON, for S3 {"key": ..., "secret": ..., "endpoint_url": ...}; {} for a role of the pod'
  clamd: the virus scanner, host:3310
  key: 32 random bytes in base64url, encrypts stored files
  other: only while `key` changes, the other one of the two (docs/operate/run/keys.md)
onehall-cases:
  key: 32 random bytes in base64url, encrypts forms, drafts, the free text of cases and the names of files
  other: only while `key` changes, the other one of the two (docs/operate/run/keys.md)
onehall-rating:
  key: 32 random bytes in base64url, encrypts ratings and messages
  other: only while `key` changes, the other one of the two (docs/operate/run/keys.md)
onehall-webhook:
  key: 32 random bytes in base64url, seals the secrets that sign webhooks
  other: only while `key` changes, the other one of the two (docs/operate/run/keys.md)
onehall-web-client:
  secret: the secret of the client `web`, the gateway's own
onehall-hall-client: # only where clerks work at `/hall/`
  secret: the secret of the client `hall`, the gateway's own at the counter
onehall-app-pages-client: # only where citizens have the app at `/app/`
  secret: the secret of the client `app-pages`, the gateway's own in the app
onehall-notify-client:
  secret: the secret of the API client `notify`
onehall-sms: # only where codes go by text message; what is no secret of it goes into the settings
  id: the provider's SecretId
  key: its SecretKey
  callback: 20 characters or more, the end of the address at which providers report
onehall-aliyun: # only where text messages go by Alibaba Cloud
  id: the AccessKey ID
  secret: its AccessKey Secret
onehall-smpp: # only where text messages go by an SMSC of your own
  password: the password at the SMSC
onehall-seals: # only where a service seals results
  secret: what the seal service knows us by
onehall-push: # only where people are notified in their browsers; what is no secret of it goes into the settings
  key: ONEHALL_PUSH_PRIVATE_KEY, as `onehall key push` prints it
onehall-smtp: # only where the mail server wants a login
  user: user name
  password: password
onehall-staff-robots: # optional: group chats of staff
  robots: civil-affairs=https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=...
onehall-wechat: # optional: the official account
  token: the token of its server configuration
  aes-key: the EncodingAESKey of its server configuration
  secret: its AppSecret
onehall-weibo: # optional: the account that posts bulletins
  token: its access token
onehall-imap: # only where mails that come back are read
  user: the user of the mailbox
  password: password

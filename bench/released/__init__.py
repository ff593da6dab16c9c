"""`make bench ARGS=released` compares today's version with older ones, under the same load on one machine.

All versions run all the time. Each quantity is measured for one version after the other, while the other versions are
idle. So only seconds or minutes pass between two values that are compared. If the machine becomes slower over time, all
versions become slower.

If the other versions were stopped instead, each measurement would need a new start and a warm-up before it. An idle
version uses a few hundredths of a core and about a gigabyte, which disturbs all others alike.
"""

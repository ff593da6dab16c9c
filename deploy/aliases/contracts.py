"""The released top-level name of `onehall.contracts`."""

from onehall.import_aliases import install_alias

install_alias("contracts")

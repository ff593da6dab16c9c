"""The released top-level name of `onehall.departments`."""

from onehall.import_aliases import install_alias

if __name__ == "__main__":
    from onehall.departments.__main__ import main

    main()
else:
    install_alias("departments")

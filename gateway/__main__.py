from chassis.util.startup_tuning import fast_imports

if __name__ == "__main__":
    with fast_imports():
        from gateway.i18n import load_catalogues
        from gateway.server.main import main

        load_catalogues()
    main()

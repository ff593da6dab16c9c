from chassis.util.startup_tuning import fast_imports

if __name__ == "__main__":
    with fast_imports():
        from chassis.util.chinese_scripts import unload_dictionaries
        from gateway.i18n import load_catalogues
        from gateway.server.main import main

        load_catalogues()
        # the first start after a change of the texts has derived the traditional ones
        unload_dictionaries()
    main()

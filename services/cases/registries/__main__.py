from chassis.util.startup_tuning import fast_imports

if __name__ == "__main__":
    with fast_imports():
        from services.cases.registries.main import main
    main()

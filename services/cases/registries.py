"""The process that asks registers for documents. Deployments start it as `python -m services.cases.registries`."""

from chassis.util.startup_tuning import fast_imports

if __name__ == "__main__":
    with fast_imports():
        from services.cases.documents.registries.main import main
    main()

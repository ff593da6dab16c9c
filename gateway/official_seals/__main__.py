from chassis.util.startup_tuning import loading

if __name__ == "__main__":
    with loading():
        from gateway.official_seals.main import main
    main()

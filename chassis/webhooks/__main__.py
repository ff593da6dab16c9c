from chassis.util.startup_tuning import loading

if __name__ == "__main__":
    with loading():
        from chassis.webhooks.main import main
    main()

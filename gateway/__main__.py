from chassis.util.startup_tuning import loading

if __name__ == "__main__":
    with loading():
        from gateway.i18n import read_sentences
        from gateway.main import main

        read_sentences()
    main()

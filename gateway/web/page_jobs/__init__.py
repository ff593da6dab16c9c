"""Page jobs: a response that takes long is finished in the background, while its browser shows the progress.

A route hands its work to a `PageJob`. If the response is complete within two seconds, it is sent as usual.
Otherwise the browser is redirected to the job's page, and the response is stored as an encrypted file. `cases` has the
record of the job, so every gateway can show it. The input is stored nowhere, so a job ends with its gateway. Its page
then says so, and the work must be safe to repeat.
"""

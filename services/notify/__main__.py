from chassis.runtime.run import run

run("services.notify.service:NotifyService")

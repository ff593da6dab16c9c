from chassis.runtime.run import run

run("services.cases.service:CasesService")

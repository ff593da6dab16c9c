from chassis.runtime.run import run

run("services.rating.service:RatingService")

// The picture of a local platform's seal: a star, and the name of the authority around it.
#let name = sys.inputs.name.clusters()
#let red = rgb("#c8102e")
#let step = calc.min(30deg, 250deg / name.len())

#set page(width: 40mm, height: 40mm, margin: 0mm, fill: none)
#set text(font: ("Noto Sans SC", "Noto Sans TC"), size: calc.min(4.6mm, 14.6mm * step.rad()), weight: "bold", fill: red)

#place(center + horizon, circle(radius: 19mm, stroke: 1mm + red))
#let corner(each) = {
  let (angle, far) = (each * 36deg - 90deg, if calc.even(each) { 6mm } else { 2.3mm })
  (6mm + far * calc.cos(angle), 6mm + far * calc.sin(angle))
}
#place(center + horizon, polygon(fill: red, ..range(10).map(corner)))
#for (place-of, each) in name.enumerate() {
  let angle = (place-of - (name.len() - 1) / 2) * step
  place(center + horizon, dx: 14.6mm * calc.sin(angle), dy: -14.6mm * calc.cos(angle), rotate(angle, each))
}
// above the star, because the issuer and the date show through below it
#place(center + horizon, dy: -8.4mm, text(size: 2.6mm)[演示用章])

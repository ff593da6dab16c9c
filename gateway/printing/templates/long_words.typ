// Lets a word without blanks go on in the next line if it is wider than its column, such as an address of an e-mail
// or what somebody has typed without spaces. All other words stay whole.

// Chinese text can be broken after each character anyway, and addresses of pages at their slashes
#let _letter = "[\S&&[^/\p{Han}\u{3000}-\u{303f}\u{ff00}-\u{ffef}]]"

// Typst memoizes a function's result. Otherwise it would compile the pattern again for each cell.
#let _long-word(shortest) = regex(_letter + "{" + str(shortest) + ",}")

// Words below the length `shortest` are not measured, which saves time.
#let broken(body, shortest: 12) = layout(column => {
  // an empty box allows a new line, and is no character that somebody could copy
  show _long-word(shortest): word => context {
    if measure(word).width <= column.width { word } else { word.text.clusters().join(box()) }
  }
  body
})

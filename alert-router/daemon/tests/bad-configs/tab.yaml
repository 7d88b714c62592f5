listen: ["127.0.0.1:19193"]
timing:
	storm: 20
#> tab.yaml:3: YAML cannot be read at column 1. In this line and above it, check for tabs, wrong indentation, an open quote, a missing space after a colon, and missing quotes around a value that begins with `*`, `@`, `%`, `!` or `:`

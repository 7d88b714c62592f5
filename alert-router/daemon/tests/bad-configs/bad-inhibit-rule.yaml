#> inhibit_rules[0].target_matchers: not a matcher (name="value", !=, =~, !~): NodeDown
inhibit_rules:
  - source_matchers: [alertname="NodeDown"]
    target_matchers: [NodeDown]

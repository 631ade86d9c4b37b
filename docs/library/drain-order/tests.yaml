- name: the higher priority is ordered first
  given:
    - ConfiguredResource: {id: a, priority: 1}
    - ConfiguredResource: {id: b, priority: 10}
  expect: [{OrderDemand: {first: b, firstAction: start, then: a, thenAction: stop}}]

- name: on battery, instances start one at a time and stop in parallel
  given:
    - CloneSetting: {ordered: true}
    - Subject: {resource: db-clone}
    - ResourceMeta: {resource: db-clone, name: parallel-stop-on-battery, value: "true"}
    - NodeAttribute: {node: n1, name: on-battery, value: "true"}
  expect: [{ActionOrder: {firstAction: start}}]
  never: [{ActionOrder: {firstAction: stop}}]
- name: on mains power, instances stop one at a time
  given:
    - CloneSetting: {ordered: true}
    - Subject: {resource: db-clone}
    - ResourceMeta: {resource: db-clone, name: parallel-stop-on-battery, value: "true"}
  expect: [{ActionOrder: {firstAction: stop, reversed: true}}]
- name: other clones stop one at a time on battery
  given:
    - CloneSetting: {ordered: true}
    - Subject: {resource: web-clone}
    - ResourceMeta: {resource: db-clone, name: parallel-stop-on-battery, value: "true"}
    - NodeAttribute: {node: n1, name: on-battery, value: "true"}
  expect: [{ActionOrder: {firstAction: stop, reversed: true}}]

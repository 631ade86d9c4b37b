- name: a marked member keeps its order but does not restart with the previous member
  given:
    - GroupMember: {ordered: true}
    - Subject: {resource: app}
    - ResourceMeta: {resource: app, name: reconnects, value: "true"}
  expect:
    - ActionOrder: {firstAction: start, effect: BLOCK}
    - ActionOrder: {firstAction: stop, effect: SEQUENCE, reversed: true}
  never:
    - ActionOrder: {effect: TRIGGER}
    - ActionOrder: {effect: REQUIRE}
- name: another member restarts with the previous member
  given:
    - GroupMember: {ordered: true}
    - Subject: {resource: pool}
    - ResourceMeta: {resource: app, name: reconnects, value: "true"}
  expect:
    - ActionOrder: {firstAction: start, effect: TRIGGER}
    - ActionOrder: {firstAction: stop, effect: REQUIRE, reversed: true}

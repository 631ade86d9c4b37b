- name: a database prefers the fast node
  given:
    - ConfiguredResource: {id: db, kind: PRIMITIVE, agent: "ocf:heartbeat:mysql", managed: true}
    - NodeAttribute: {node: n1, name: disk, value: fast}
  expect:
    - LocationScore: {resource: db, scores: {n1: 200}}
- name: a web server has no such preference
  given:
    - ConfiguredResource: {id: web, kind: PRIMITIVE, agent: "ocf:heartbeat:apache"}
    - NodeAttribute: {node: n1, name: disk, value: fast}
  never: [LocationScore]
- name: a test resource is banned from production nodes at noon on a weekday
  given:
    - DecisionTime: {hour: 12, weekday: 3}
    - ResourceMeta: {resource: probe, name: purpose, value: test}
    - NodeAttribute: {node: n1, name: stage, value: production}
  expect:
    - NodeBan: {resource: probe, node: n1}
- name: a test resource is not banned on Sunday
  given:
    - DecisionTime: {hour: 12, weekday: 7}
    - ResourceMeta: {resource: probe, name: purpose, value: test}
    - NodeAttribute: {node: n1, name: stage, value: production}
  never: [NodeBan]
- name: the mail store stays on its node
  given:
    - ResourceMeta: {resource: mail, name: slow-to-move, value: "true"}
    - Running: {resource: mail, node: n2, role: STARTED}
  expect:
    - Stickiness: {resource: mail, node: n2, score: 5000}
- name: an application runs with and starts after its cache
  given:
    - ResourceMeta: {resource: app, name: cache, value: redis}
  expect:
    - ColocationPreference: {dependent: app, primary: redis, score: 1000000}
    - OrderDemand: {first: redis, then: app, kind: Mandatory}
- name: a standby avoids its active peer
  given:
    - ResourceMeta: {resource: db2, name: standby-of, value: db1}
  expect:
    - ColocationPreference: {dependent: db2, primary: db1, score: -1000}
- name: test failures are ignored and an IP address has a failure limit
  given:
    - ResourceMeta: {resource: probe, name: purpose, value: test}
    - ConfiguredResource: {id: vip, kind: PRIMITIVE, agent: "ocf:heartbeat:IPaddr2"}
  expect:
    - OnFailDemand: {resource: probe, operation: monitor, onFail: ignore}
    - FailureLimit: {resource: vip, threshold: 3}
- name: a large resource uses memory
  given:
    - ResourceMeta: {resource: db, name: size, value: large}
  expect:
    - CapacityDemand: {resource: db, attribute: memory, amount: 16}
- name: promotion prefers the main site
  given:
    - ConfiguredResource: {id: drbd, kind: CLONE}
    - ResourceMeta: {resource: drbd, name: promotable, value: "true"}
    - NodeAttribute: {node: n1, name: site, value: main}
  expect:
    - LocationScore: {resource: drbd, role: PROMOTED, scores: {n1: 50}}
- name: a node with a failing controller is fenced
  given:
    - NodeAttribute: {node: n1, name: controller, value: failing}
  expect:
    - FencingDemand: {node: n1}
  never: [FencingHold]
- name: fencing is suspended while a technician works on the node
  given:
    - NodeAttribute: {node: n1, name: controller, value: failing}
    - NodeAttribute: {node: n1, name: technician, value: present}
  expect:
    - FencingHold: {node: n1}
  never: [FencingDemand]
- name: quorum loss freezes the cluster at night
  given:
    - DecisionTime: {hour: 23, weekday: 2}
  expect:
    - QuorumDemand: {policy: freeze}
- name: quorum loss does not freeze the cluster during the day
  given:
    - DecisionTime: {hour: 12, weekday: 2}
  never: [QuorumDemand]

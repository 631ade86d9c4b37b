title: A promoted instance counts for more than other resources in a fence race
cluster: |
  node n1
  node n2
  primitive power stonith:fence_ipmilan params pcmk_host_list="n1 n2"
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true
  location primary db-clone role=Promoted 1000: n2
  primitive report Dummy
  primitive export Dummy
  group jobs report export
  location jobs-home jobs 100: n1
steps:
  - {wait: 5s, expect: {promoted: {db: n2}, running: {jobs: n1}}}
  - {cut: n2, wait: 3min, expect: {fenced: n1, promoted: {db: n2}, running: {jobs: n2}}}
  - {heal: all, node-joined: n1, wait: 5s}
  - step: a hung primary is fenced once its head start has elapsed
    host-frozen: n2
    expect: {fenced: n2, promoted: {db: n1}, within: 2min}

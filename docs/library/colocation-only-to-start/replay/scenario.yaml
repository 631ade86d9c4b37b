title: A service needs its license server to start, but not to keep running
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive license-ip Dummy op monitor interval=10s
  primitive license-server Dummy op monitor interval=10s
  group license license-ip license-server
  primitive solver Dummy op monitor interval=10s meta colocation-only-to-start=true
  primitive report Dummy op monitor interval=10s
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  colocation solver-with-license inf: solver license
  colocation report-with-license inf: report license
  location license-on-n1 license 50: n1
  rsc_defaults resource-stickiness=100
policies: [../colocation-only-to-start.drl]
steps:
  - step: only the marked service outlives the license server
    stop: license
    expect: {running: {solver: n1}, stopped: report, not-done: stop solver}
  - step: it cannot start again without the license server
    service-fails: solver
    expect: {stopped: solver}
  - step: it starts with the license server
    start: license
    expect: {running: {license: n1, solver: n1}}
  - step: it follows the license server
    move: {resource: license, to: n2}
    expect: {running: {license: n2, solver: n2}}

<cib members="next=3 two_node n1#0=10.0.0.1:7800,10.1.0.1:7800 n2#1-=10.0.0.2:7800 n3#2+=" expected-voters="n1 witness:5f3a" expected-voters-before="n1 n2" quorum-options="" quorum-options-before="" node-indexes="cluster=site%20a next=5 n1#0 n2#4 n3#2" node-records="n1,MAY_RUN,i1~i4,,5000/1000 n2,DOWN,i2,fenced,5000/1000 n3,LEFT_RUNNING,i3,,,n3/left/db/promoted" committed-tickets="site-a=granted%3Dtrue" ticket-holders="n1=n1#1" unconfirmed-before="0.6" unconfirmed-change="0.7" unconfirmed-until="1767225600000" policy-disabled-0="old.drl ab12 false division by zero" policy-bans-0="old.drl web" policy-conflict-0="a conflict" policy-unsafe-rule-0="an unsafe rule" undecided="timed out" policies-unusable-by-n2="unknown fact">
  <configuration>
    <policies>
      <policy id="site.drl" text="// active"/>
    </policies>
    <integrations>
      <integration id="alerts" kind="mqtt" receives="true">
        <nvpair id="integration-alerts-server" name="server" value="tcp://127.0.0.1:1883"/>
        <nvpair id="integration-alerts-topic" name="topic" value="alerts"/>
      </integration>
    </integrations>
    <console port="7801">
      <user id="console-user-alice" name="alice" role="operator">
        <nvpair id="console-token-alice" name="token-hash" value="sha256:3d4ee2c2c5688ef85fd7e49d2e45fa8c1a2df490ae0b9e0a119fa9c9e33ba55f"/>
      </user>
    </console>
  </configuration>
  <status>
    <events>
      <event type="move" time="1" node="n2" resource="web" detail="n1" failover="true" term="65"/>
      <event type="node-joined" time="2" node="n1" term="65"/>
      <event type="node-left" time="3" node="n1" term="65"/>
      <event type="node-lost" time="4" node="n1" term="65"/>
      <event type="node-fenced" time="5" node="n1" term="65"/>
      <event type="failure" time="6" node="n1" term="65" rc-code="1"/>
      <event type="start" time="7" node="n1" term="65"/>
      <event type="stop" time="8" node="n1" term="65"/>
      <event type="promotion" time="9" node="n1" term="65"/>
      <event type="resource-lost" time="10" node="n1" term="65"/>
      <event type="demotion" time="11" node="n1" term="65"/>
      <event type="recovery" time="12" node="n1" term="65"/>
    </events>
    <node_state id="1">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="web">
            <lrm_rsc_op id="web_last_0" unconfirmed="true" started-otherwise="true"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>

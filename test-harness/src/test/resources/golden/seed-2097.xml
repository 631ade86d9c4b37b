<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-5" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-10">
          <nvpair id="nv-11" name="priority" value="10"/>
        </meta_attributes>
        <operations>
          <op id="op-9" name="monitor" interval="10s" on-fail="restart"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-13">
          <nvpair id="nv-14" name="cpu" value="3"/>
        </utilization>
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="resource-stickiness" value="200"/>
        </meta_attributes>
        <operations>
          <op id="op-12" name="monitor" interval="10s" on-fail="ignore"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-17" name="monitor" interval="10s"/>
          <op id="op-18" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-20">
          <nvpair id="nv-21" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-19" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <bundle id="bun4">
        <docker image="pcmk:http" replicas="2"/>
        <network control-port="3121"/>
        <primitive id="bun4p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-22" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <primitive id="rsc5" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-50">
          <nvpair id="nv-51" name="requires" value="unfencing"/>
        </meta_attributes>
        <meta_attributes id="ruled-27">
          <rule id="rule-28" score="0">
            <date_expression id="date-29" operation="date_spec">
              <date_spec id="spec-30" hours="22"/>
            </date_expression>
          </rule>
          <nvpair id="nv-31" name="priority" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-25">
          <nvpair id="nv-26" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-23" name="monitor" interval="10s" on-fail="standby"/>
          <op id="op-24" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-48">
          <nvpair id="nv-49" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-32" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-33" rsc="rsc2" score="100" node="node1"/>
      <rsc_location id="loc-34" rsc="rsc3" score="0" node="node1" resource-discovery="never"/>
      <rsc_location id="loc-35" rsc="rsc2">
        <rule id="rule-36" score="INFINITY">
          <expression id="expr-37" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-38" rsc="rsc2" score="INFINITY" node="node1"/>
      <rsc_location id="loc-39" rsc="rsc5" score="5000" node="node1"/>
      <rsc_location id="loc-40" rsc="bun4" score="-100" node="node1"/>
      <rsc_order id="set-41" kind="Mandatory">
        <resource_set id="rset-42" sequential="false">
          <resource_ref id="rsc0"/>
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="rset-43">
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation id="col-44" rsc="rsc2" with-rsc="rsc3" score="1"/>
      <rsc_location id="loc-45" rsc="rsc5" score="INFINITY" node="node1"/>
      <rsc_order id="set-46" kind="Optional" symmetrical="false">
        <resource_set id="rset-47" sequential="false">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc5"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-6">
          <rsc_expression id="rexpr-7" class="ocf" provider="heartbeat"/>
        </rule>
        <nvpair id="nv-8" name="resource-stickiness" value="70"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>

<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-9" name="stonith-enabled" value="false"/>
        <nvpair id="nv-10" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-11" name="stonith-action" value="off"/>
        <nvpair id="nv-12" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-5">
          <nvpair id="nv-6" name="preference" value="INFINITY"/>
        </instance_attributes>
        <utilization id="utilization-7">
          <nvpair id="nv-8" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="requires" value="fencing"/>
        </meta_attributes>
        <operations>
          <op id="op-13" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-19">
          <nvpair id="nv-20" name="cpu" value="1"/>
        </utilization>
        <operations>
          <op id="op-16" name="monitor" interval="10s" on-fail="standby"/>
          <op id="op-17" name="start" interval="0" timeout="30s"/>
          <op id="op-18" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-21">
          <nvpair id="nv-22" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-23">
          <nvpair id="nv-24" name="promotable" value="true"/>
          <nvpair id="nv-25" name="promoted-max" value="1"/>
          <nvpair id="nv-26" name="ordered" value="true"/>
          <nvpair id="nv-27" name="clone-max" value="1"/>
          <nvpair id="nv-28" name="globally-unique" value="true"/>
          <nvpair id="nv-29" name="clone-node-max" value="2"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="pacemaker" type="Stateful">
          <utilization id="utilization-32">
            <nvpair id="nv-33" name="cpu" value="1"/>
            <nvpair id="nv-34" name="memory" value="1"/>
          </utilization>
          <operations>
            <op id="op-30" name="monitor" interval="10s" role="Slave"/>
            <op id="op-31" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-35">
          <nvpair id="nv-36" name="promotable" value="true"/>
          <nvpair id="nv-37" name="promoted-max" value="2"/>
          <nvpair id="nv-38" name="target-role" value="Master"/>
          <nvpair id="nv-39" name="interleave" value="true"/>
          <nvpair id="nv-40" name="clone-max" value="3"/>
        </meta_attributes>
        <group id="cln4g">
          <meta_attributes id="meta_attributes-41">
            <nvpair id="nv-42" name="migration-threshold" value="1"/>
          </meta_attributes>
          <primitive id="cln4gm0" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-43">
              <nvpair id="nv-44" name="cpu" value="3"/>
            </utilization>
          </primitive>
          <primitive id="cln4gm1" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-47">
              <nvpair id="nv-48" name="cpu" value="1"/>
            </utilization>
            <operations>
              <op id="op-45" name="monitor" interval="10s" role="Slave"/>
              <op id="op-46" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln4gm2" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-49" name="monitor" interval="10s" role="Slave"/>
              <op id="op-50" name="monitor" interval="11s" role="Master"/>
              <op id="op-51" name="start" interval="0" timeout="30s"/>
            </operations>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-52" rsc="cln2">
        <rule id="rule-53" score="INFINITY">
          <expression id="expr-54" attribute="site" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-55" rsc="cln3" with-rsc="cln4" score="INFINITY" with-rsc-role="Master" rsc-role="Master" influence="false"/>
      <rsc_location id="loc-56" rsc="cln2" score="-100" node="node2"/>
      <rsc_ticket id="tick-57" rsc="rsc0" ticket="ticketB"/>
      <rsc_order id="ord-58" first="rsc0" then="rsc1" kind="Mandatory"/>
      <rsc_order id="set-59" kind="Optional">
        <resource_set id="rset-60">
          <resource_ref id="rsc0"/>
        </resource_set>
        <resource_set id="rset-61" sequential="true">
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="loc-62" rsc="rsc0">
        <rule id="rule-63" score="-100">
          <expression id="expr-64" attribute="preference" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-65">
          <nvpair id="nv-66" name="maintenance" value="true"/>
          <nvpair id="nv-67" name="terminate" value="true"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="false" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>

<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-5" name="startup-fencing" value="false"/>
        <nvpair id="nv-6" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="resource-stickiness" value="10"/>
          <nvpair id="nv-10" name="critical" value="false"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-11">
            <nvpair id="nv-12" name="cpu" value="3"/>
            <nvpair id="nv-13" name="memory" value="3"/>
          </utilization>
        </primitive>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="target-role" value="Stopped"/>
          <nvpair id="nv-17" name="maintenance" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-14" name="monitor" interval="10s" enabled="false"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="resource-stickiness" value="1"/>
          <nvpair id="nv-20" name="target-role" value="Started"/>
          <nvpair id="nv-21" name="promotable" value="true"/>
          <nvpair id="nv-22" name="interleave" value="true"/>
          <nvpair id="nv-23" name="notify" value="true"/>
          <nvpair id="nv-24" name="clone-max" value="3"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-25" name="monitor" interval="10s" role="Slave"/>
            <op id="op-26" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="remote3" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="instance_attributes-28">
          <nvpair id="nv-29" name="reconnect_interval" value="0"/>
        </instance_attributes>
        <operations>
          <op id="op-27" name="monitor" interval="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-30" rsc="rsc1">
        <rule id="rule-31" score-attribute="site" boolean-op="or">
          <expression id="expr-32" attribute="preference" operation="lt" value="10"/>
          <expression id="expr-33" attribute="#kind" operation="eq" value="remote"/>
        </rule>
      </rsc_location>
      <rsc_order id="ord-34" first="rsc1" then="cln2" kind="Mandatory"/>
      <rsc_location id="loc-35" rsc="cln2" score="5000" node="node1" role="Master"/>
      <rsc_order id="ord-36" first="cln0" then="cln2" kind="Serialize" symmetrical="false" require-all="false"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-7" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketB" granted="false" standby="true"/>
    </tickets>
  </status>
</cib>

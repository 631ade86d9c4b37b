<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="stonith-action" value="off"/>
        <nvpair id="nv-7" name="priority-fencing-delay" value="15s"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="#health-disk" value="-10"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-9">
          <nvpair id="nv-10" name="priority" value="11"/>
          <nvpair id="nv-11" name="resource-stickiness" value="200"/>
          <nvpair id="nv-12" name="is-managed" value="false"/>
          <nvpair id="nv-13" name="maintenance" value="true"/>
          <nvpair id="nv-14" name="ordered" value="true"/>
          <nvpair id="nv-15" name="clone-min" value="2"/>
          <nvpair id="nv-16" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-17">
          <nvpair id="nv-18" name="cpu" value="3"/>
        </utilization>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-46" score="1000">
          <nvpair id="nv-47" name="priority" value="-5"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="priority" value="16"/>
          <nvpair id="nv-21" name="target-role" value="Stopped"/>
          <nvpair id="nv-22" name="requires" value="nothing"/>
        </meta_attributes>
      </primitive>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-23">
          <nvpair id="nv-24" name="priority" value="15"/>
          <nvpair id="nv-25" name="resource-stickiness" value="1"/>
          <nvpair id="nv-26" name="interleave" value="true"/>
          <nvpair id="nv-27" name="ordered" value="true"/>
          <nvpair id="nv-28" name="notify" value="true"/>
          <nvpair id="nv-29" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-30" name="monitor" interval="10s"/>
            <op id="op-31" name="monitor" interval="20s" role="Stopped"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="ruled-34">
          <rule id="rule-35" score="0">
            <date_expression id="date-36" operation="lt" end="2023-01-01"/>
          </rule>
          <nvpair id="nv-37" name="priority" value="13"/>
        </meta_attributes>
        <utilization id="utilization-32">
          <nvpair id="nv-33" name="cpu" value="3"/>
        </utilization>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-38" rsc="rsc2" score="1" node="node1"/>
      <rsc_order id="ord-39" first="rsc2" then="cln3" kind="Serialize" first-action="stop" then-action="start"/>
      <rsc_colocation id="col-40" rsc="rsc4" with-rsc="raretag-48" score="5000"/>
      <rsc_colocation id="col-41" rsc="rsc2" with-rsc="rsc4" score="INFINITY" influence="false"/>
      <rsc_location id="loc-42" rsc="cln0">
        <rule id="rule-43" score="-INFINITY">
          <expression id="expr-44" attribute="preference" operation="gte" value="20" type="string"/>
        </rule>
      </rsc_location>
    </constraints>
    <tags>
      <tag id="raretag-48">
        <obj_ref id="rsc1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p:0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p:0_last_0" operation_key="cln0p:0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="7:190;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="190" op-status="7" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>

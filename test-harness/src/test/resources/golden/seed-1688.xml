<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-5" name="stonith-action" value="off"/>
        <nvpair id="nv-6" name="priority-fencing-delay" value="15s"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc5" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-30">
          <nvpair id="nv-31" name="resource-stickiness" value="33"/>
        </meta_attributes>
      </template>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-9">
          <nvpair id="nv-10" name="cpu" value="3"/>
          <nvpair id="nv-11" name="memory" value="3"/>
        </utilization>
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="resource-stickiness" value="200"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-15">
          <nvpair id="nv-16" name="cpu" value="3"/>
        </utilization>
        <operations>
          <op id="op-14" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy"/>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="promotable" value="true"/>
        </meta_attributes>
        <group id="cln4g">
          <meta_attributes id="meta_attributes-19">
            <nvpair id="nv-20" name="priority" value="2"/>
            <nvpair id="nv-21" name="resource-stickiness" value="200"/>
          </meta_attributes>
          <primitive id="cln4gm0" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-22" name="monitor" interval="10s" role="Slave"/>
              <op id="op-23" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln4gm1" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-26">
              <nvpair id="nv-27" name="cpu" value="3"/>
            </utilization>
            <operations>
              <op id="op-24" name="monitor" interval="10s" role="Slave"/>
              <op id="op-25" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln4gm2" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-28" name="monitor" interval="10s" role="Slave"/>
              <op id="op-29" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc5" template="tpl-rsc5"/>
      <primitive id="rsc6" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-33">
          <nvpair id="nv-34" name="priority" value="10"/>
        </meta_attributes>
        <operations>
          <op id="op-32" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln7">
        <meta_attributes id="meta_attributes-35">
          <nvpair id="nv-36" name="priority" value="6"/>
          <nvpair id="nv-37" name="multiple-active" value="block"/>
          <nvpair id="nv-38" name="interleave" value="true"/>
          <nvpair id="nv-39" name="notify" value="true"/>
          <nvpair id="nv-40" name="clone-min" value="1"/>
        </meta_attributes>
        <primitive id="cln7p" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-42">
            <nvpair id="nv-43" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="op-41" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc8" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-45">
          <nvpair id="nv-46" name="resource-stickiness" value="10"/>
          <nvpair id="nv-47" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-44" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <group id="grp9">
        <primitive id="grp9m0" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp9m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-48" name="start" interval="0" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <clone id="cln10">
        <meta_attributes id="meta_attributes-49">
          <nvpair id="nv-50" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cln10p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-51" name="monitor" interval="10s" role="Slave"/>
            <op id="op-52" name="monitor" interval="11s" role="Master" on-fail="block"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc11" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-54">
          <nvpair id="nv-55" name="target-role" value="Started"/>
          <nvpair id="nv-56" name="is-managed" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-53" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln12">
        <primitive id="cln12p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc13" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-59">
          <nvpair id="nv-60" name="allow-migrate" value="true"/>
          <nvpair id="nv-61" name="resource-stickiness" value="200"/>
        </meta_attributes>
        <operations>
          <op id="op-57" name="monitor" interval="10s"/>
          <op id="op-58" name="monitor" interval="20s" role="Stopped"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-62" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-64" rsc="cln4">
        <rule id="rule-65" score="-INFINITY" role="Master">
          <expression id="expr-66" attribute="preference" operation="lt" value="5.5" type="version"/>
          <date_expression id="date-67" operation="lt" end="2023-01-01"/>
        </rule>
      </rsc_location>
      <rsc_order id="set-68" kind="Optional" symmetrical="false">
        <resource_set id="rset-69">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc5"/>
          <resource_ref id="rsc6"/>
          <resource_ref id="cln7"/>
          <resource_ref id="rsc8"/>
          <resource_ref id="grp9m0"/>
          <resource_ref id="rsc11"/>
        </resource_set>
        <resource_set id="rset-70">
          <resource_ref id="cln12"/>
          <resource_ref id="rsc13"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="loc-71" rsc="cln12" score="0" node="node1"/>
      <rsc_location id="loc-72" rsc="rsc8" score="-100" node="node1"/>
      <rsc_ticket id="tick-73" rsc="rsc8" ticket="ticketA" loss-policy="fence"/>
      <rsc_location id="loc-74" rsc="cln10">
        <rule id="rule-75" score-attribute="preference">
          <expression id="expr-76" attribute="preference" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-77" rsc="rsc11">
        <rule id="rule-78" score="INFINITY">
          <expression id="expr-79" attribute="#kind" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_order id="set-80" kind="Optional">
        <resource_set id="rset-81">
          <resource_ref id="rsc0"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="cln2"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc6"/>
          <resource_ref id="cln7"/>
          <resource_ref id="grp9m0"/>
        </resource_set>
        <resource_set id="rset-82" require-all="false" sequential="false">
          <resource_ref id="rsc11"/>
          <resource_ref id="cln12"/>
          <resource_ref id="rsc13"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="set-83" kind="Optional">
        <resource_set id="rset-84" sequential="false">
          <resource_ref id="rsc1"/>
          <resource_ref id="cln2"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc5"/>
          <resource_ref id="rsc6"/>
          <resource_ref id="cln7"/>
          <resource_ref id="rsc8"/>
          <resource_ref id="grp9"/>
          <resource_ref id="rsc11"/>
          <resource_ref id="cln12"/>
          <resource_ref id="rsc13"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="loc-85" rsc="grp9" score="INFINITY" node="node1"/>
      <rsc_order id="set-86" kind="Mandatory" symmetrical="false">
        <resource_set id="rset-87" sequential="false" require-all="false">
          <resource_ref id="rsc0"/>
        </resource_set>
        <resource_set id="rset-88" sequential="true">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc5"/>
          <resource_ref id="cln7"/>
          <resource_ref id="rsc8"/>
          <resource_ref id="rsc11"/>
          <resource_ref id="cln12"/>
          <resource_ref id="rsc13"/>
        </resource_set>
      </rsc_order>
      <rsc_location id="loc-89" rsc="rsc8" score="100" node="node1"/>
      <rsc_location id="loc-90" rsc="rsc8" score="100" node="node1"/>
      <rsc_colocation id="col-91" rsc="grp9" with-rsc="rsc0" score="0"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-8" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
    <fencing-topology>
      <fencing-level id="level-63" target="node1" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>

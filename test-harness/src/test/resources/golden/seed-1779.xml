<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-6" name="stonith-enabled" value="false"/>
        <nvpair id="nv-7" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-8" name="stop-orphan-actions" value="false"/>
        <nvpair id="nv-9" name="startup-fencing" value="false"/>
        <nvpair id="nv-10" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="4"/>
          <nvpair id="nv-5" name="memory" value="8"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="target-role" value="Started"/>
          <nvpair id="nv-14" name="requires" value="quorum"/>
          <nvpair id="nv-15" name="notify" value="true"/>
          <nvpair id="nv-16" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-18">
          <nvpair id="nv-19" name="cpu" value="3"/>
        </utilization>
        <meta_attributes id="meta_attributes-20">
          <nvpair id="nv-21" name="allow-migrate" value="true"/>
          <nvpair id="nv-22" name="priority" value="12"/>
        </meta_attributes>
        <operations>
          <op id="op-17" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <group id="grp2">
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-23" name="monitor" interval="10s" on-fail="standby"/>
          </operations>
        </primitive>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-25">
            <nvpair id="nv-26" name="cpu" value="3"/>
          </utilization>
          <operations>
            <op id="op-24" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp2m2" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-27">
            <nvpair id="nv-28" name="cpu" value="2"/>
            <nvpair id="nv-29" name="memory" value="1"/>
          </utilization>
        </primitive>
      </group>
      <primitive id="remote3" class="ocf" provider="pacemaker" type="remote">
        <meta_attributes id="meta_attributes-31">
          <nvpair id="nv-32" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="op-30" name="monitor" interval="60s" on-fail="fence"/>
        </operations>
      </primitive>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-33">
          <nvpair id="nv-34" name="resource-stickiness" value="1"/>
          <nvpair id="nv-35" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cln4p" class="ocf" provider="pacemaker" type="Stateful">
          <utilization id="utilization-38">
            <nvpair id="nv-39" name="cpu" value="3"/>
          </utilization>
          <operations>
            <op id="op-36" name="monitor" interval="10s" role="Slave"/>
            <op id="op-37" name="monitor" interval="11s" role="Master" on-fail="block"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc5" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-40" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc6" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="rsc7" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-41" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln8">
        <meta_attributes id="meta_attributes-42">
          <nvpair id="nv-43" name="resource-stickiness" value="1"/>
          <nvpair id="nv-44" name="promotable" value="true"/>
          <nvpair id="nv-45" name="target-role" value="Slave"/>
          <nvpair id="nv-46" name="interleave" value="true"/>
          <nvpair id="nv-47" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="cln8p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-48" name="monitor" interval="10s" role="Slave"/>
            <op id="op-49" name="monitor" interval="11s" role="Master"/>
            <op id="op-50" name="stop" interval="0" on-fail="ignore"/>
          </operations>
        </primitive>
      </clone>
      <group id="grp9">
        <meta_attributes id="meta_attributes-51">
          <nvpair id="nv-52" name="resource-stickiness" value="200"/>
        </meta_attributes>
        <primitive id="grp9m0" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp9m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-53" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc10" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-55">
          <nvpair id="nv-56" name="target-role" value="Started"/>
        </meta_attributes>
        <operations>
          <op id="op-54" name="stop" interval="0" on-fail="block"/>
        </operations>
      </primitive>
      <clone id="cln11">
        <meta_attributes id="meta_attributes-57">
          <nvpair id="nv-58" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cln11p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-59" name="monitor" interval="10s" role="Slave"/>
            <op id="op-60" name="monitor" interval="11s" role="Master"/>
            <op id="op-61" name="monitor" interval="20s" role="Stopped"/>
            <op id="op-62" name="stop" interval="0" on-fail="block"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln12">
        <meta_attributes id="meta_attributes-63">
          <nvpair id="nv-64" name="target-role" value="Started"/>
          <nvpair id="nv-65" name="interleave" value="true"/>
          <nvpair id="nv-66" name="globally-unique" value="true"/>
          <nvpair id="nv-67" name="clone-node-max" value="2"/>
        </meta_attributes>
        <group id="cln12g">
          <meta_attributes id="meta_attributes-68">
            <nvpair id="nv-69" name="maintenance" value="true"/>
          </meta_attributes>
          <primitive id="cln12gm0" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-70" name="monitor" interval="10s"/>
            </operations>
          </primitive>
          <primitive id="cln12gm1" class="ocf" provider="heartbeat" type="Dummy"/>
        </group>
      </clone>
      <primitive id="remote13" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="op-71" name="monitor" interval="60s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_ticket id="tick-72" rsc="rsc1" ticket="ticketA" loss-policy="freeze"/>
      <rsc_order id="set-73" kind="Mandatory">
        <resource_set id="rset-74" sequential="false" require-all="false">
          <resource_ref id="cln0"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="grp2m0"/>
          <resource_ref id="remote3"/>
          <resource_ref id="rsc6"/>
          <resource_ref id="rsc7"/>
        </resource_set>
        <resource_set id="rset-75">
          <resource_ref id="grp9"/>
          <resource_ref id="cln12"/>
          <resource_ref id="remote13"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation id="col-76" rsc="cln4" with-rsc="grp9" score="INFINITY"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-11" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <tickets>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>

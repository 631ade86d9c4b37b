<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="39" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="a"/>
          <nvpair id="nodes-1-site" name="site" value="east"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_ipmilan">
        <instance_attributes id="power-instance_attributes">
          <nvpair id="power-ip" name="ip" value="192.0.2.9"/>
          <nvpair id="power-hosts" name="pcmk_host_list" value="n1 n2 n3"/>
        </instance_attributes>
      </primitive>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair id="vip-ip" name="ip" value="192.0.2.10"/>
            <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="site" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="site-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="app-meta_attributes">
          <nvpair id="app-mt" name="migration-threshold" value="5"/>
        </meta_attributes>
        <operations>
          <op id="app-monitor-interval-10s" name="monitor" interval="10s" timeout="30s" on-fail="restart"/>
          <op id="app-start-interval-0s" name="start" interval="0s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="job" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor-interval-10s" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-monitor-interval-11s" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <clone id="net-clone">
        <primitive id="net" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <template id="tpl" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="tpl-params">
          <nvpair id="tpl-fake" name="fake" value="t"/>
        </instance_attributes>
      </template>
      <primitive id="kid" template="tpl">
        <meta_attributes id="kid-meta">
          <nvpair id="kid-role" name="target-role" value="Stopped"/>
          <nvpair id="kid-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <meta_attributes id="kid-meta2">
          <nvpair id="kid-managed2" name="is-managed" value="true"/>
        </meta_attributes>
        <utilization id="kid-load">
          <nvpair id="kid-cpu" name="cpu" value="2"/>
        </utilization>
      </primitive>
      <bundle id="box">
        <podman image="box" replicas="2"/>
        <network ip-range-start="192.0.2.50"/>
        <primitive id="inner" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="location-web-n1-50" rsc="web" node="n1" score="50"/>
      <rsc_location id="db-first" rsc="db-clone" node="n1" role="Promoted" score="100"/>
      <rsc_order id="order-web-app-mandatory" first="web" first-action="start" then="app" then-action="start"/>
      <rsc_colocation id="colocation-app-web-INFINITY" rsc="app" with-rsc="web" score="INFINITY"/>
      <rsc_colocation id="job-app" rsc="job" with-rsc="app" score="-10"/>
      <rsc_colocation id="web-db" rsc="web" with-rsc="db-clone" with-rsc-role="Promoted" score="20"/>
      <rsc_colocation id="vip-job" rsc="vip" with-rsc="job" score="5" node-attribute="rack"/>
      <rsc_location id="cli-prefer-job" rsc="job" role="Started" node="n2" score="INFINITY"/>
      <rsc_location id="cli-ban-job-on-n3" rsc="job" role="Started">
        <rule id="cli-ban-job-on-n3-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-job-on-n3-expr" attribute="#uname" operation="eq" value="n3" type="string"/>
          <date_expression id="cli-ban-job-on-n3-lifetime" operation="lt" end="2020-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" transition-key="1:1:0:x" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1700000000" exec-time="7"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" transition-key="1:1:0:x" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="7"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" transition-key="1:1:0:x" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="7"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_start_0" operation="start" transition-key="1:1:0:x" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="7"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" transition-key="1:1:0:x" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="7"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>

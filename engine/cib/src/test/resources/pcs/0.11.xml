<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="4" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="option-name" name="cluster-name" value="postoffice"/>
        <nvpair id="option-quorum" name="no-quorum-policy" value="freeze"/>
        <nvpair id="option-batch" name="batch-limit" value="12"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash"><utilization id="ash-capacity"><nvpair id="ash-memory" name="memory" value="64"/></utilization></node>
      <node id="2" uname="birch"/>
      <node id="3" uname="cedar"><instance_attributes id="cedar-attributes"><nvpair id="cedar-standby" name="standby" value="on"/></instance_attributes></node>
    </nodes>
    <resources>
      <clone id="quota-clone">
        <meta_attributes id="quota-clone-meta">
          <nvpair id="quota-promotable" name="promotable" value="true"/>
          <nvpair id="quota-max" name="clone-max" value="3"/>
          <nvpair id="quota-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="quota" class="ocf" provider="heartbeat" type="redis">
          <instance_attributes id="quota-params"><nvpair id="quota-port" name="port" value="6390"/></instance_attributes>
          <operations>
            <op id="quota-monitor-primary" name="monitor" interval="7s" role="Promoted"/>
            <op id="quota-monitor-replica" name="monitor" interval="13s" role="Unpromoted">
              <instance_attributes id="quota-depth"><nvpair id="quota-level" name="OCF_CHECK_LEVEL" value="20"/></instance_attributes>
            </op>
          </operations>
        </primitive>
      </clone>
      <group id="mail">
        <meta_attributes id="mail-meta"><nvpair id="mail-priority" name="priority" value="5"/></meta_attributes>
        <primitive id="imap" class="systemd" type="dovecot"/>
        <primitive id="smtp" class="ocf" provider="heartbeat" type="postfix">
          <instance_attributes id="smtp-params">
            <nvpair id="smtp-parameters" name="parameters" value="-v -D"/>
            <nvpair id="smtp-config" name="config_dir" value="/srv/mail/postfix"/>
          </instance_attributes>
          <operations><op id="smtp-monitor" name="monitor" interval="2min" on-fail="standby"/></operations>
        </primitive>
      </group>
      <primitive id="spool" class="ocf" provider="heartbeat" type="LVM-activate">
        <instance_attributes id="spool-params"><nvpair id="spool-vg" name="vgname" value="spool"/></instance_attributes>
        <utilization id="spool-load"><nvpair id="spool-memory" name="memory" value="8"/></utilization>
      </primitive>
      <primitive id="uplink" class="ocf" provider="heartbeat" type="Route">
        <instance_attributes id="uplink-params">
          <nvpair id="uplink-destination" name="destination" value="203.0.113.0/26"/>
          <nvpair id="uplink-gateway" name="gateway" value="192.0.2.65"/>
        </instance_attributes>
        <meta_attributes id="uplink-meta"><nvpair id="uplink-expiry" name="failure-timeout" value="15min"/></meta_attributes>
        <operations>
          <op id="uplink-monitor" name="monitor" interval="45s"/>
          <op id="uplink-stop" name="stop" interval="0s" timeout="35s"/>
        </operations>
      </primitive>
      <clone id="filters-clone">
        <group id="filters">
          <primitive id="antivirus" class="ocf" provider="pacemaker" type="Dummy"/>
          <primitive id="antispam" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <bundle id="archive">
        <docker image="postoffice/archive:4" replicas="2"/>
        <network ip-range-start="192.0.2.80"><port-mapping id="archive-port" port="8993"/></network>
        <storage><storage-mapping id="archive-data" source-dir="/srv/archive" target-dir="/data" options="ro"/></storage>
        <primitive id="indexer" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
      <primitive id="pdu" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="pdu-params">
          <nvpair id="pdu-map" name="pcmk_host_map" value="ash:4;birch:5"/>
          <nvpair id="pdu-ip" name="ip" value="192.0.2.126"/>
        </instance_attributes>
        <operations><op id="pdu-monitor" name="monitor" interval="5min"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="mail-prefers-birch" rsc="mail" node="birch" score="250"/>
      <rsc_location id="spool-avoids-cedar" rsc="spool" node="cedar" score="-INFINITY" resource-discovery="never"/>
      <rsc_location id="filters-prefer-ash" rsc-pattern="^filter.*" node="ash" score="15"/>
      <rsc_location id="uplink-needs-carrier" rsc="uplink">
        <rule id="carrier-rule" boolean-op="or" score="-INFINITY">
          <expression id="carrier-low" attribute="carrier" operation="lt" value="2"/>
          <expression id="carrier-unknown" attribute="carrier" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="quota-at-night" rsc="quota-clone">
        <rule id="night-rule" boolean-op="and" score-attribute="speed" role="Promoted">
          <expression id="night-speed" attribute="speed" operation="defined"/>
          <expression id="night-node" attribute="#uname" operation="ne" value="cedar"/>
          <date_expression id="night-date" operation="date_spec"><date_spec id="night-hours" hours="1-4"/></date_expression>
        </rule>
      </rsc_location>
      <rsc_order id="spool-before-mail" first="spool" then="mail"/>
      <rsc_order id="quota-before-uplink" first="quota-clone" first-action="promote" then="uplink" then-action="start" kind="Optional" symmetrical="false"/>
      <rsc_order id="startup" kind="Mandatory">
        <resource_set id="startup-first" sequential="false"><resource_ref id="filters-clone"/><resource_ref id="spool"/></resource_set>
        <resource_set id="startup-then" require-all="true"><resource_ref id="archive"/></resource_set>
      </rsc_order>
      <rsc_colocation id="mail-with-quota" rsc="mail" with-rsc="quota-clone" score="INFINITY" with-rsc-role="Promoted" rsc-role="Started"/>
      <rsc_colocation id="uplink-with-mail" rsc="uplink" with-rsc="mail" score="400"/>
      <rsc_colocation id="together" score="75">
        <resource_set id="together-first"><resource_ref id="spool"/><resource_ref id="uplink"/></resource_set>
        <resource_set id="together-second"><resource_ref id="mail"/></resource_set>
      </rsc_colocation>
      <rsc_ticket id="mail-needs-site" ticket="north" rsc="mail" loss-policy="stop"/>
      <rsc_ticket id="storage-needs-site" ticket="north" loss-policy="fence">
        <resource_set id="site-storage"><resource_ref id="spool"/></resource_set>
      </rsc_ticket>
    </constraints>
    <fencing-topology>
      <fencing-level id="level-node" target="birch" index="1" devices="pdu"/>
      <fencing-level id="level-pattern" target-pattern="a.*" index="2" devices="pdu"/>
      <fencing-level id="level-attribute" target-attribute="room" target-value="cellar" index="1" devices="pdu"/>
    </fencing-topology>
    <alerts>
      <alert id="pager" path="/opt/postoffice/page">
        <instance_attributes id="pager-params"><nvpair id="pager-urgency" name="urgency" value="high"/></instance_attributes>
        <meta_attributes id="pager-meta"><nvpair id="pager-timeout" name="timeout" value="25s"/></meta_attributes>
        <recipient id="pager-recipient" value="postmaster"/>
      </alert>
    </alerts>
    <rsc_defaults><meta_attributes id="resource-defaults"><nvpair id="default-threshold" name="migration-threshold" value="4"/></meta_attributes></rsc_defaults>
    <op_defaults><meta_attributes id="operation-defaults"><nvpair id="default-timeout" name="timeout" value="75s"/></meta_attributes></op_defaults>
    <tags><tag id="plumbing"><obj_ref id="uplink"/><obj_ref id="spool"/></tag></tags>
    <acls>
      <acl_role id="auditor"><acl_permission id="auditor-read" kind="read" xpath="/cib"/></acl_role>
      <acl_target id="ines"><role id="auditor"/></acl_target>
    </acls>
  </configuration>
  <status/>
</cib>

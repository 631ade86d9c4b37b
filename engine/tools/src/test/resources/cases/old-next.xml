<cib validate-with="pacemaker-3.9" epoch="11" num_updates="39" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n2"/>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" provider="p" type="T">
        <meta_attributes id="m">
          <nvpair id="v" name="n" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="T"/>
    </resources>
    <constraints>
      <rsc_location id="l" rsc="a">
        <rule id="r" score="1">
          <expression id="e" attribute="x" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>

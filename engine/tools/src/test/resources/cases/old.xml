<cib validate-with="pacemaker-3.9" epoch="10" num_updates="39" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" provider="p" type="T">
        <meta_attributes id="m">
          <nvpair id="v" name="n" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="b" class="lsb" type="T"/>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>

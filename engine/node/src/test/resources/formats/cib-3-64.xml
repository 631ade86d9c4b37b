rulemaker-document 3 sha256 e078f4b9c3c618d3f818e8f6b9f7e50484138ed59c8495eb5cd066429aed8602
promised 64 written-in 64 recovering
base 1
<cib>
  <patch>
    <attributes at="">
      <cib admin_epoch="0" epoch="3" validate-with="pacemaker-4.0"/>
    </attributes>
    <attributes at="0 0 1">
      <primitive id="r1"/>
    </attributes>
    <attributes at="0 0 3">
      <primitive id="r3" description="marked"/>
    </attributes>
  </patch>
</cib>

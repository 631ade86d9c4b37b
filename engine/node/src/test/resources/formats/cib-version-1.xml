rulemaker-document 1 sha256 0ddf7954705c71783eaad6680f9fe6a3fce5d4babe189e60b122ed946d544e99
promised 129 written-in 129
<cib admin_epoch="0" epoch="2" validate-with="pacemaker-4.0" nodes-up="n1" nodes-stopped="n2" watchdog-promises="n1=5000/7000"/>

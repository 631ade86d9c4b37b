node: @NODE@
cluster: demo
members:
  n1: 127.0.0.1:@BUS_PORT@
  n2: 127.0.0.2:@BUS_PORT@
  n3: 127.0.0.3:@BUS_PORT@
bus: @BUS@
data: @DEMO@/@NODE@/data
socket: @DEMO@/@NODE@/run/node.sock
http:
  listen: @HOST@:@CONSOLE_PORT@
  certificate: @DEMO@/https.pem

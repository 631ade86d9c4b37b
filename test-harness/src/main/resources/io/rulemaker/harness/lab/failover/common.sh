# Functions for the scripts of all set-ups, which run in the guests. A set-up overrides the steps it needs:
#   serve_storage  on the storage host     prepare  on each member     format  on the first member
#   is_healthy     on each member, after a fault                       stored_ids  on the active member
# FENCING is false in a run that demonstrates what happens without it.
DATA=/srv/data

is_healthy() { :; }

stored_ids() { cat "$DATA"/*.log; }

# Installs the unit lab-journal, which serves a journal file on port 7000.
install_journal() {
  mkdir -p "$DATA"
  cat > /etc/systemd/system/lab-journal.service << EOF
[Service]
ExecStart=/usr/bin/python3 -IS /shared/journal.py $DATA/$1
EOF
}

enable_softdog() {
  echo softdog > /etc/modules-load.d/softdog.conf
  modprobe softdog
}

#!/bin/sh -e
# Prepares a node for Corosync and Pacemaker after each boot. All mounts are private to the node.
mount -t tmpfs tmpfs /dev/shm
# Pacemaker writes here when it panics, which would reboot the whole machine.
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
mkdir -p /run/data /var/lib/corosync /var/log/corosync /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/cores /var/log/pacemaker
mount --bind $DATA /run/data

cat >/run/corosync.conf <<END
totem {
  version: 2
  cluster_name: bench
}
quorum {
  provider: corosync_votequorum
}
logging {
  to_stderr: yes
  to_syslog: no
  timestamp: hires
}
nodelist {
$NODES
}
END

# Pacemaker looks for agents in fixed directories, so the node gets copies of those.
cp -a /usr/sbin /run/sbin
cp -a /usr/lib/ocf/resource.d /run/resource.d
mkdir /run/resource.d/bench

cat >/run/sbin/fence_instant <<'END'
#!/bin/sh
case $(cat) in
  *action=metadata*) echo '<resource-agent name="fence_instant"><parameters/><actions><action name="reboot"/><action name="off"/>
    <action name="monitor"/></actions></resource-agent>' ;;
  *action=reboot* | *action=off*) date +%s%3N >>/run/data/fences ;;
esac
END

# Unlike ocf:heartbeat:pgsql, this agent does not poll once a second, so it is Pacemaker's best case.
cat >/run/resource.d/bench/database <<'END'
#!/bin/sh
running() { pgrep -x postgres >/dev/null; }
case $1 in
  meta-data) echo '<resource-agent name="database"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
  start)
    running || setsid setpriv --reuid 65534 --regid 65534 --clear-groups /run/data/postgres.sh >>/var/log/postgres.log 2>&1 &
    until $BIN/pg_isready -q -h 127.0.0.1 -U postgres; do sleep 0.1; done ;;
  stop)
    pkill -INT -o -x postgres
    while running; do sleep 0.1; done ;;
  monitor) running || exit 7 ;;
  *) exit 3 ;;
esac
END
chmod +x /run/sbin/fence_instant /run/resource.d/bench/database
mount --bind /run/sbin /usr/sbin
mount --bind /run/resource.d /usr/lib/ocf/resource.d

[ -e /var/lib/pacemaker/cib/cib.xml ] || cat >/var/lib/pacemaker/cib/cib.xml <<END
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="fence" class="stonith" type="fence_instant">
        <instance_attributes id="fence-attributes">
          <nvpair id="fence-check" name="pcmk_host_check" value="none"/>
        </instance_attributes>
      </primitive>
      <group id="db">
        <primitive id="postgres" class="ocf" provider="bench" type="database">
          <operations><op id="postgres-monitor" name="monitor" interval="10s"/></operations>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-attributes">
            <nvpair id="address-ip" name="ip" value="$ADDRESS"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
END
chown -R hacluster:haclient /var/lib/pacemaker /var/log/pacemaker

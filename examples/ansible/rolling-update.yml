# Updates and reboots the hosts of a cluster, one at a time, while their VMs keep running elsewhere.
#
#   ansible-playbook -u root -i kvm1,kvm2,kvm3 rolling-update.yml
#   ansible-playbook -u root -i kvm1,kvm2,kvm3 rolling-update.yml -e '{"update_command": "dnf -y upgrade"}'
#
# Run it from a machine outside the cluster. The first failure ends the whole run. If that host was drained, it stays drained: repair the
# cause, and continue with --limit for that host and the remaining ones.
#
#   update_command         the shell command that updates the empty host (default: apt-get update and dist-upgrade)
#   cluster_hosts          the inventory's group of the cluster (default: all)
#   node_name              the host's name in the cluster (default: that in the inventory)
#   accept_interruptions   true accepts the restart of what can't migrate, such as an IP address
#   step_timeout           for each systole command (default: 30m)
#   reboot_seconds         how long a host may take to come back (default: 1800)
#   update_reason          shown by `systole status` and `systole history`
- name: Rolling update
  hosts: "{{ cluster_hosts | default('all') }}"
  serial: 1
  any_errors_fatal: true
  become: true
  gather_facts: false
  vars:
    # Set the variables on the right in the inventory, or with -e.
    systole_node: "{{ node_name | default(inventory_hostname) }}"
    systole_timeout: "{{ step_timeout | default('30m') }}"
    systole_reason: "{{ update_reason | default('rolling update') }}"
    systole_yes: "{{ accept_interruptions | default(false) | bool }}"
    default_update: >-
      apt-get update &&
      DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold dist-upgrade

  tasks:
    - name: Check that the cluster is at rest, and that all is well
      ansible.builtin.command:
        argv: [systole, wait, --timeout, "{{ systole_timeout }}"]
      changed_when: false

    # Without accept_interruptions, a drain that would interrupt something fails and changes nothing.
    - name: Drain the host
      ansible.builtin.command:
        argv: [systole, drain, "{{ systole_node }}", "--yes={{ systole_yes }}", --reason, "{{ systole_reason }}", --timeout, "{{ systole_timeout }}"]
      changed_when: true

    - name: Update the host
      ansible.builtin.shell: "{{ update_command | default(default_update) }}"
      changed_when: true

    - name: Reboot the host
      ansible.builtin.reboot:
        reboot_command: systemctl reboot
        reboot_timeout: "{{ reboot_seconds | default(1800) }}"

    - name: Start the cluster, unless it starts with the host
      ansible.builtin.systemd:
        name: pacemaker
        state: started

    - name: Wait until Pacemaker answers
      ansible.builtin.command:
        argv: [crmadmin, --dc_lookup]
      register: lookup
      until: lookup.rc == 0
      retries: 60
      delay: 5
      changed_when: false

    - name: Put the host back in service, with its VMs
      ansible.builtin.command:
        argv: [systole, undrain, "{{ systole_node }}", --timeout, "{{ systole_timeout }}"]
      changed_when: true

    - name: Wait until the cluster is at rest, and check that all is well
      ansible.builtin.command:
        argv: [systole, wait, --timeout, "{{ systole_timeout }}"]
      changed_when: false

# Installs or upgrades Systole in a running cluster, and makes it the scheduler. No VM is interrupted.
#
#   ansible-playbook -u root -i kvm1,kvm2,kvm3 install.yml -e systole_package=/path/to/systole_VERSION_amd64.deb
#
# roles/systole/defaults/main.yml explains the variables.
- name: Install Systole
  hosts: "{{ cluster_hosts | default('all') }}"
  become: true
  gather_facts: false
  roles: [systole]

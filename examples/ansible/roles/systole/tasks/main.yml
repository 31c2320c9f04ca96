# No command gets --yes, so Systole refuses what would stop or move a resource. The first failure ends the run on all hosts.
- name: Install Systole, the DC last
  any_errors_fatal: true
  block:
    - name: Check the settings
      run_once: true
      ansible.builtin.assert:
        that:
          - systole_package is regex('[.](deb|rpm)$')
          - systole_policy in ['', 'continuity', 'pacemaker']
          - ansible_play_batch | length == ansible_play_hosts_all | length
        fail_msg: >-
          Set systole_package to a .deb or .rpm file, and systole_policy to continuity, pacemaker or nothing.
          All hosts of the play must be reachable, and it must not use serial: the role takes them in turn.
        quiet: true

    - name: Ask Pacemaker, which must be running, for this host's name and the DC
      ansible.builtin.shell: crm_node --name && crmadmin --quiet --dc_lookup 2>&1
      register: systole_names
      changed_when: false
      check_mode: false

    - name: Note whether this host is the DC
      ansible.builtin.set_fact:
        systole_node: "{{ systole_names.stdout_lines | first }}"
        systole_is_dc: "{{ systole_names.stdout_lines | first == systole_names.stdout_lines | last }}"
        systole_file: "{{ systole_package_directory }}/{{ systole_package | basename }}"

    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ systole_package }}"
        dest: "{{ systole_package_directory }}/"
        mode: "0644"
      register: systole_copy

    - name: Take the hosts in turn
      ansible.builtin.include_tasks: host.yml
      loop: "{{ ansible_play_hosts | map('extract', hostvars) | sort(attribute='systole_is_dc') | map(attribute='inventory_hostname') | list }}"
      loop_control:
        loop_var: systole_turn

    - name: Set the policy
      ansible.builtin.command:
        argv: [systole, scheduler, policy, "{{ systole_policy }}"]
      run_once: true
      when: systole_policy not in ['', systole_former_policy | default(systole_policy)]
      changed_when: true

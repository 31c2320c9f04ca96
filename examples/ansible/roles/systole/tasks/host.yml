# With --check, a package that has not been copied can't be examined.
- name: Install on one host
  when: systole_turn == inventory_hostname and not (ansible_check_mode and systole_copy is changed)
  any_errors_fatal: true
  vars:
    systole_scheduler: "{{ (systole_status.stdout | from_json).hosts | selectattr('name', 'eq', systole_node) | first }}"
  block:
    - name: Install the Debian package
      ansible.builtin.apt:
        deb: "{{ systole_file }}"
      when: systole_file.endswith('.deb')

    - name: Install the RPM, which is not signed
      ansible.builtin.package:
        name: "{{ systole_file }}"
        disable_gpg_check: true
      when: systole_file.endswith('.rpm')

    - name: Read the installed version
      ansible.builtin.command: systole --version
      register: systole_version
      changed_when: false
      check_mode: false

    - name: Read which scheduler runs
      ansible.builtin.command: systole scheduler status -o json
      register: systole_status
      until: systole_status.rc == 0 and (systole_status.stdout | from_json).get('dc') is string
      retries: 30
      delay: 2
      changed_when: false
      check_mode: false

    - name: Note the policy
      ansible.builtin.set_fact:
        systole_former_policy: "{{ (systole_status.stdout | from_json).policy }}"

    - name: Switch the scheduler
      ansible.builtin.command: systole scheduler use systole
      when: systole_switch_scheduler | bool and systole_scheduler.scheduler != 'systole'
      changed_when: true

    - name: Replace a scheduler that the upgrade has left running
      ansible.builtin.command: systole scheduler restart
      when: systole_scheduler.scheduler == 'systole' and systole_scheduler.version != systole_version.stdout.split() | last
      changed_when: true

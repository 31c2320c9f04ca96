# The Debian package or the RPM, on the machine that runs Ansible. Required.
systole_package: ""

# Where each host keeps the packages, so that you can go back to an earlier one.
systole_package_directory: /var/cache/systole

# false only installs the package. A host that has Systole as its scheduler keeps it.
systole_switch_scheduler: true

# continuity or pacemaker. If empty, the policy stays as it is.
systole_policy: ""

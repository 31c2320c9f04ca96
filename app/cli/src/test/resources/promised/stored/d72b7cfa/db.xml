<domain type='kvm'>
  <name>db</name>
  <uuid>0b7d1c52-6f0e-4c8a-9d55-3e1f2a4b5c6d</uuid>
  <metadata>
    <systole:state xmlns:systole='urn:systole:state' directory='/srv/systole-state' nvram='yes'/>
  </metadata>
  <memory unit='GiB'>2</memory>
  <vcpu>2</vcpu>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <loader readonly='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.fd</loader>
    <nvram>/var/lib/libvirt/qemu/nvram/db_VARS.fd</nvram>
  </os>
  <devices>
    <!-- The system disk. -->
    <disk type='file' device='disk'>
      <source file='/srv/db.img'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <tpm model='tpm-crb'>
      <backend type='emulator' version='2.0' persistent_state='yes'/>
    </tpm>
  </devices>
</domain>

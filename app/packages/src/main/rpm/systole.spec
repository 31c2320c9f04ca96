# One RPM for the families of Red Hat and SUSE. make-package gathers the files, and defines the macros named systole_*.

# The files stay as they are, with their times: else the Java machine would reject its caches.
%global __os_install_post %{nil}
%global __arch_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global source_date_epoch_from_changelog 0
%global use_source_date_epoch_as_buildtime 1
# What every rpm can unpack.
%global _binary_payload w3.gzdio
%global _buildhost systole

Name: systole
Version: %{systole_version}
Release: 1
Summary: %(sed -n '1s/./\U&/p' '%{systole_text}')
License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND BSD-2-Clause AND BSD-3-Clause AND MIT AND OFL-1.1
# The libraries of the Java runtime are not offered to others. What is needed is named by file: the families' packages differ.
AutoReqProv: no
Requires: libc.so.6()(64bit), libpam.so.0()(64bit), libqb.so.100()(64bit)
Requires: /usr/bin/awk, /usr/bin/cmp, /usr/bin/flock, /usr/bin/kill, /usr/bin/logger, /usr/bin/pgrep, coreutils, findutils, grep, sed
Recommends: curl
Suggests: pacemaker

%description
%(sed 1d '%{systole_text}')

%install
cp -a '%{systole_files}/.' '%{buildroot}'

%files
%dir /etc/systole
%config(noreplace) /etc/systole/systoled.toml
%ghost %config(noreplace) /etc/pam.d/systole
/usr/bin/systole
/usr/lib/systole
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/systole
%doc /usr/share/doc/systole
%doc /usr/share/man/man?/*

%post
if [ ! -e /etc/pam.d/systole ]; then
    # Red Hat's names for the host's usual rules, or those of SUSE.
    if [ -e /etc/pam.d/password-auth ]; then auth=password-auth account=password-auth; else auth=common-auth account=common-account; fi
    cat >/etc/pam.d/systole <<END
# Who may sign in to API and page of Systole, besides being in the group haclient.
auth include $auth
account include $account
END
fi
if [ "$1" = 1 ]; then /usr/lib/systole/package-event installed; else /usr/lib/systole/package-event upgraded; fi

%preun
if [ "$1" = 0 ]; then /usr/lib/systole/package-event removing; fi

%postun
if [ -d /run/systemd/system ]; then systemctl daemon-reload || true; fi

%triggerin -- pacemaker
# rpm has no diversions: a new Pacemaker has just written its scheduler over our link. This runs before the scripts of the old
# package, which may restart Pacemaker.
/usr/lib/systole/switch-scheduler keep

%triggerpostun -- pacemaker
# Only now that the old files are gone does it show whether the daemons have moved to another folder.
if [ -x /usr/lib/systole/switch-scheduler ]; then /usr/lib/systole/switch-scheduler keep; fi

use std::fs;

use super::*;

const K3S: &str = "var/lib/rancher/k3s/server";
const PKI: &str = "etc/kubernetes/pki/etcd";

/// A machine on which each of these files contains its own name, or the text after a space.
fn machine(files: &[&str]) -> tempfile::TempDir {
    let root = tempfile::tempdir().unwrap();
    for file in files {
        let (path, text) = file
            .split_once(' ')
            .unwrap_or((file, file.rsplit('/').next().unwrap()));
        fs::create_dir_all(root.path().join(path).parent().unwrap()).unwrap();
        fs::write(root.path().join(path), text).unwrap();
    }
    root
}

/// The name, endpoints and files that are found, or the kind of the failure. The credentials are in
/// `run`.
fn found(files: &[&str]) -> String {
    let root = machine(files);
    let settings = Settings::find(None, root.path(), &|_| {
        Some(root.path().join("run").display().to_string())
    });
    let Settings {
        name,
        endpoints,
        authority,
        client,
        ..
    } = match settings {
        Ok(settings) => settings,
        Err(failure) => return failure.kind.word().to_owned(),
    };
    let files = authority
        .into_iter()
        .chain(client.into_iter().flat_map(<[Secret; 2]>::from));
    let words = endpoints
        .iter()
        .map(Endpoint::to_string)
        .chain(files.map(|file| file.reveal().to_owned()));
    format!("{name} {}", words.collect::<Vec<_>>().join(" "))
}

#[test]
fn k3s_is_found_only_with_etcd() {
    let [ca, certificate, key] =
        ["server-ca.crt", "client.crt", "client.key"].map(|file| format!("{K3S}/tls/etcd/{file}"));
    assert_eq!(
        found(&[&ca, &certificate, &key, &format!("{K3S}/db/state.db")]),
        "absent"
    );
    assert_eq!(
        found(&[
            &ca,
            &certificate,
            &key,
            &format!("{K3S}/db/etcd/member/wal")
        ]),
        "k3s https://127.0.0.1:2379 https://[::1]:2379 server-ca.crt client.crt client.key"
    );
}

#[test]
fn kubeadm_is_asked_where_its_manifest_says() {
    let [ca, certificate, key] = ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"]
        .map(|file| format!("{PKI}/{file}"));
    // A control plane with an external etcd has only the authority.
    assert_eq!(found(&[&ca]), "absent");
    let manifest = "etc/kubernetes/manifests/etcd.yaml   - command:\n    - etcd\n    - --listen-client-urls=https://10.0.0.1:2379\n";
    assert_eq!(
        found(&[&ca, &certificate, &key, manifest]),
        "kubeadm https://10.0.0.1:2379 ca.crt healthcheck-client.crt healthcheck-client.key"
    );
}

#[test]
fn credentials_stand_for_the_files_unless_systemd_found_none() {
    assert_eq!(
        found(&[
            "run/k3s-server-ca.crt A",
            "run/k3s-client.crt B",
            "run/k3s-client.key C"
        ]),
        "k3s https://127.0.0.1:2379 https://[::1]:2379 A B C"
    );
    assert_eq!(
        found(&[
            "run/k3s-server-ca.crt none",
            "run/k3s-client.crt none",
            "run/k3s-client.key none"
        ]),
        "absent"
    );
}

/// As `upgrade-scripts/002-switch-to-flannel-etcd/commit-master.sh` and `join.py` write the flags.
#[test]
fn microk8s_is_asked_like_its_api_server_does() {
    let data = "var/snap/microk8s/current";
    let with = |flags: &str| {
        let files =
            ["ca.crt", "server.crt", "server.key"].map(|file| format!("{data}/certs/{file}"));
        found(&[
            &files[0],
            &files[1],
            &files[2],
            &format!("{data}/args/kube-apiserver {flags}"),
        ])
    };
    let own = "--etcd-servers=https://127.0.0.1:12379\n--etcd-cafile=${SNAP_DATA}/certs/ca.crt\n\
               --etcd-certfile=${SNAP_DATA}/certs/server.crt\n--etcd-keyfile=${SNAP_DATA}/certs/server.key\n";
    assert_eq!(
        with(own),
        "microk8s https://127.0.0.1:12379 ca.crt server.crt server.key"
    );
    assert_eq!(
        with("--etcd-servers \"http://a:2379,http://b:2379\""),
        "microk8s http://a:2379 http://b:2379"
    );
    assert_eq!(
        with("--etcd-servers=\"unix://${SNAP_DATA}/var/kubernetes/backend/kine.sock:12379\""),
        "absent"
    );
}

#[test]
fn an_invalid_file_is_named_and_not_quoted() {
    let pem = Secret::new(
        rcgen::generate_simple_self_signed(["pi-1".to_owned()])
            .unwrap()
            .cert
            .pem(),
    );
    let error = |authority: &Secret| {
        chain(&tls(authority, Some(&(pem.clone(), Secret::new("hidden")))).unwrap_err())
    };
    assert_eq!(
        error(&Secret::new("hidden")),
        "read the authority for etcd: malformed: no certificate in PEM form"
    );
    assert_eq!(error(&pem), "read the key for etcd: malformed");
}

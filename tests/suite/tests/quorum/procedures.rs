//! The commands of `docs/procedures/cluster.md` that are about labels and claims, on a real API
//! server. The test does to the Node what MicroK8s would do.

use anyhow::{Context, Result};
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::{runbook, tree};

const WORKER: &str = "
apiVersion: v1
kind: Node
metadata:
  name: pi-1
  labels: {monitoring: 'true', zfs: 'true', node.kubernetes.io/microk8s-worker: microk8s-worker}
";
const JOINED: &str = "
apiVersion: v1
kind: Node
metadata:
  name: pi-1
  labels: {node.kubernetes.io/microk8s-controlplane: microk8s-controlplane}
";

fn volume(claim: &str, key: &str, node: &str) -> String {
    format!(
        "
apiVersion: v1
kind: PersistentVolume
metadata: {{name: of-{claim}}}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {{storage: 1Gi}}
  hostPath: {{path: /srv/{claim}}}
  claimRef: {{namespace: home, name: {claim}}}
  nodeAffinity: {{required: {{nodeSelectorTerms: [{{matchExpressions: [{{key: {key}, operator: In, values: [{node}]}}]}}]}}}}
"
    )
}

/// Runs the block of a section that has these words, for the node pi-1.
fn follow(server: &ApiServer, section: &str, words: &str) -> Result<String> {
    let page = tree::read(&checkout().join("docs/procedures/cluster.md"))?;
    let mut blocks = runbook::blocks(&page, section).into_iter();
    let block = blocks
        .find(|block| block.contains(words))
        .with_context(|| format!("{section} has no `{words}`"))?;
    // `xargs` needs a program, and the files must stay out of the real home.
    server.shell(&format!(
        "printf '#!/bin/sh\\nexec \"%s\" \"$@\"\\n' '{}' >microk8s; chmod +x microk8s; PATH=$PWD:$PATH\n{}",
        checkout().join("tests/rig/peers/conda.sh").display(),
        block.replace("NODE", "pi-1").replace("~/", "./")
    ))
}

#[test]
#[ignore = "needs the API server of Kubernetes"]
fn a_node_that_joins_again_has_its_labels_but_not_its_old_role() -> Result<()> {
    let server = ApiServer::start()?;
    // One block also looks for claims, and `grep` fails if it finds none.
    server.apply(&volume("photos", "openebs.io/nodeid", "pi-1"))?;
    for section in [
        "## Leave and join again",
        "## Remove a dead node",
        "## Delete a Node object",
    ] {
        server.apply(WORKER)?;
        follow(&server, section, "label --list")?;
        server.shell("kubectl delete node pi-1 --ignore-not-found")?;
        // A person who starts again from the top must not lose the saved labels.
        drop(follow(&server, section, "label --list"));
        server.apply(JOINED)?;
        follow(&server, "## Join a node", "--overwrite")?;
        assert_eq!(
            server.shell("kubectl label --list node pi-1 | sort")?,
            "monitoring=true\nnode.kubernetes.io/microk8s-controlplane=microk8s-controlplane\nzfs=true\n",
            "{section}"
        );
        server.shell("kubectl delete node pi-1; rm labels-pi-1")?;
    }
    Ok(())
}

#[test]
#[ignore = "needs the API server of Kubernetes"]
fn the_claims_of_a_node_are_named_before_it_goes() -> Result<()> {
    let server = ApiServer::start()?;
    server.apply(WORKER)?;
    server.apply(&volume("photos", "openebs.io/nodeid", "pi-1"))?;
    server.apply(&volume("notes", "kubernetes.io/hostname", "pi-1"))?;
    server.apply(&volume("music", "kubernetes.io/hostname", "pi-10"))?;
    for section in ["## Remove a dead node", "## Delete a Node object"] {
        let said = follow(&server, section, "get pv")?;
        let named = ["photos", "notes", "music"].map(|claim| said.contains(claim));
        assert_eq!(named, [true, true, false], "{section}: {said}");
    }
    Ok(())
}

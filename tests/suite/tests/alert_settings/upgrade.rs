//! Settings outlast an upgrade of the package and of the chart.

use anyhow::ensure;
use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::place::program;
use gjallarhorn_suite::{LAST_RELEASE, tree};

use super::*;

/// Runs in namespaces of its own, in which what dpkg changes goes to a temporary folder.
const PACKAGE: &str = r#"
programs=dist/x86_64-unknown-linux-musl
mkdir -p $programs overlay
strip -o $programs/gjallarhorn-router "$ROUTER"
strip -o $programs/gjallarhorn-exporter "$EXPORTER"
GJALLARHORN_DIST=$PWD/dist DPKG_DEB_COMPRESSOR_LEVEL=0 "$CHECKOUT/scripts/deb.sh" amd64
dpkg-deb --raw-extract dist/gjallarhorn-router_*.deb next
sed -i 's/^Version: .*/&+next/' next/DEBIAN/control
dpkg-deb -Znone --build next next.deb

mount -t tmpfs tmpfs overlay
for folder in etc usr var; do
  mkdir overlay/$folder{,.work}
  mount -t overlay overlay -o "lowerdir=/$folder,upperdir=$PWD/overlay/$folder,workdir=$PWD/overlay/$folder.work" /$folder
done
mount -t tmpfs tmpfs /run
printf '#!/bin/sh\nexec %s promtool "$@"\n' "$CHECKOUT/tests/rig/peers/peer.sh" | install /dev/stdin /usr/local/bin/promtool
settings=/etc/gjallarhorn/alerts.yaml rules=/var/lib/gjallarhorn-rules
upgrade() { dpkg --force-depends --install "$1"; }

upgrade dist/gjallarhorn-router_*.deb
[[ -s $settings && ! -e $rules ]]
echo "$SETTINGS" >>$settings
(umask 077 && gjallarhorn-router alerts apply)
[[ $(stat -c %a $rules $rules/zfs.yaml | xargs) == '755 644' ]]
echo 'groups: [] # of an older version' | tee $rules/zfs.yaml >$rules/pi.yaml
gjallarhorn-router alerts >said && exit 1
grep '^not in force' said
gjallarhorn-router check --offline >said && exit 1
grep '^alert settings: failed' said
upgrade next.deb
cp -r $rules upgraded

echo 'alerts: {ZfsPoolCapcity: 95}' >$settings
upgrade next.deb
diff -r $rules upgraded
dpkg --purge gjallarhorn-router
[[ ! -e $settings && ! -e $rules ]]
"#;

#[test]
#[ignore = "needs root, dpkg and promtool"]
fn settings_outlast_an_upgrade_of_the_package() -> Result<()> {
    let folder = temporary()?;
    let shell =
        Program::new("upgrade", "unshare").args(["--mount", "--net", "bash", "-euxc", PACKAGE]);
    let shell = shell
        .env("ROUTER", program("gjallarhorn-router")?)
        .env("EXPORTER", program("gjallarhorn-exporter")?);
    let said = shell
        .env("CHECKOUT", checkout())
        .env("SETTINGS", TANK_AND_PI)
        .within(folder.path())
        .run(TIMEOUT)?;
    println!("{said}");
    ensure!(
        said.contains("promtool accepts") && said.contains("Did you mean `ZfsPoolCapacity`?"),
        "{said}"
    );
    has_tank_and_pi(&[&folder.path().join("upgraded/*.yaml")])
}

/// From the chart of the last release to this one with settings, and on to a later version with the
/// values that Helm has kept.
const CHART: &str = r#"
tools=$("$checkout/tests/rig/peers/manifests.sh")
kubectl apply --server-side $(printf ' -f %s' "$tools"/crds/monitoring.coreos.com_*.yaml)
kubectl wait --for condition=established --timeout=60s crd --all
cd "$work"
mkdir before
git -C "$checkout" archive "$release" deploy/helm rules dashboards | tar -x -C before
"$tools/helm" install gjallarhorn before/deploy/helm/gjallarhorn
"$tools/helm" upgrade gjallarhorn "$checkout/deploy/helm/gjallarhorn" --reset-then-reuse-values --values values.yaml
"$tools/helm" package --version 99.0.0 "$checkout/deploy/helm/gjallarhorn"
"$tools/helm" upgrade gjallarhorn gjallarhorn-99.0.0.tgz --reset-then-reuse-values --set monitoring.dashboards.enabled=true \
  --set monitoring.rules.other_exporters=all,monitoring.rules.optional=all
kubectl get prometheusrules -l helm.sh/chart=gjallarhorn-99.0.0 -o json >rules.json
echo "bytes of the release, of 1048576: $(kubectl get secret sh.helm.release.v1.gjallarhorn.v3 -o jsonpath={.data.release} | base64 -d | wc -c)"
"#;

#[test]
#[ignore = "needs a Kubernetes API server and promtool"]
fn settings_outlast_an_upgrade_of_the_chart() -> Result<()> {
    let (server, folder) = (ApiServer::start()?, temporary()?);
    fs::write(folder.path().join("values.yaml"), values(TANK_AND_PI))?;
    let said = server.shell(&format!(
        "release={LAST_RELEASE} checkout='{}' work='{}'\n{CHART}",
        checkout().display(),
        folder.path().display()
    ))?;
    println!("{}", said.lines().last().unwrap_or_default());
    let objects: Value = serde_json::from_str(&tree::read(&folder.path().join("rules.json"))?)?;
    let stored = groups(
        objects["items"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|object| &object["spec"]),
    );
    ensure!(
        stored
            == of_chart(
                &helm()?,
                &format!("{TANK_AND_PI}\nother_exporters: all\noptional: all")
            )?,
        "the upgraded release has other rules than a new one"
    );
    write(&stored, &folder.path().join("rules.yaml"))?;
    has_tank_and_pi(&[&folder.path().join("rules.yaml")])
}

# The krew manifest for the archive of this build. Before you publish both, set uri to the archive's address.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: quorate
spec:
  version: v@VERSION@
  shortDescription: Inspect, simulate and move Quorate groups
  description: |
    Shows where the groups of the Quorate operator run and why, predicts what
    the loss of nodes would do to them, and moves them to other nodes.
  platforms:
  - selector:
      matchLabels: {os: @OS@, arch: @ARCH@}
    uri: quorate-@VERSION@.tar.gz
    sha256: "@SHA256@"
    files:
    - {from: quorate-@VERSION@/*, to: .}
    bin: bin/kubectl-quorate

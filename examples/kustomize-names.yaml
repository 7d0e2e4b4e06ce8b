# Tells Kustomize which fields refer to Quorate's objects, or from them to other objects, so that it updates these references
# when it renames an object (namePrefix, nameSuffix, or the hash suffix of a generated ConfigMap).
# Add this to kustomization.yaml: configurations: [kustomize-names.yaml]
nameReference:
- kind: ResourceGroup
  fieldSpecs:
  - {kind: Pod, path: metadata/labels/quorate.io\/group}
  - {kind: StatefulSet, path: spec/template/metadata/labels/quorate.io\/group}
  - {kind: Deployment, path: spec/template/metadata/labels/quorate.io\/group}
  - {kind: Job, path: spec/template/metadata/labels/quorate.io\/group}
  - {kind: CronJob, path: spec/jobTemplate/spec/template/metadata/labels/quorate.io\/group}
  - {kind: ResourceGroup, path: spec/constraints/startAfter/group}
  - {kind: ResourceGroup, path: spec/constraints/sameNode/group}
  - {kind: ResourceGroup, path: spec/constraints/differentNode/group}
  - {kind: Relocation, path: spec/group}
- {kind: Service, fieldSpecs: &objects [{kind: ResourceGroup, path: spec/resources/ref/name}]}
- {kind: PersistentVolumeClaim, fieldSpecs: *objects}
- {kind: ConfigMap, fieldSpecs: *objects}
- {kind: StatefulSet, fieldSpecs: *objects}
- {kind: Deployment, fieldSpecs: *objects}
- {kind: Job, fieldSpecs: *objects}
- {kind: PodTemplate, fieldSpecs: [{kind: FencingMethod, path: spec/job/podTemplate}]}

package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.quorate.fixture.Manifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsiVolumeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csi: {driver: disk.example.com, volumeHandle: v}           | disk.example.com         | v
            awsElasticBlockStore: {volumeID: vol-1}                    | ebs.csi.aws.com          | vol-1
            awsElasticBlockStore: {volumeID: "aws://us-east-1a/vol-1"} | ebs.csi.aws.com          | vol-1
            awsElasticBlockStore: {volumeID: "aws:///vol-1"}           | ebs.csi.aws.com          | vol-1
            azureDisk: {diskName: d, diskURI: /subscriptions/s/d}      | disk.csi.azure.com       | /subscriptions/s/d
            cinder: {volumeID: c1}                                     | cinder.csi.openstack.org | c1
            vsphereVolume: {volumePath: "[store] d.vmdk"}              | csi.vsphere.vmware.com   | [store] d.vmdk
            """)
    void a_disk_has_the_identity_under_which_its_csi_driver_attaches_it(String source, String driver, String handle) {
        assertThat(CsiVolume.of(volume("", source))).contains(new CsiVolume(driver, handle));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                  | zones/UNSPECIFIED
            topology.kubernetes.io/zone: us-east1-b             | zones/us-east1-b
            failure-domain.beta.kubernetes.io/zone: us-east1-c  | zones/us-east1-c
            topology.kubernetes.io/zone: us-east1-b__us-east1-c | regions/us-east1
            """)
    void a_google_disk_takes_its_location_from_a_label(String label, String location) {
        assertThat(CsiVolume.of(volume(label, "gcePersistentDisk: {pdName: d}")))
                .contains(new CsiVolume("pd.csi.storage.gke.io", "projects/UNSPECIFIED/" + location + "/disks/d"));
    }

    private static PersistentVolume volume(String label, String source) {
        return Manifests.read("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk, labels: {%s}}
                spec: {%s}
                """.formatted(label, source), PersistentVolume.class);
    }
}

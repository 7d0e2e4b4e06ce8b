package main

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

type object map[string]any

// image writes an OCI image, as a tar, that has nothing in it but this program.
func image(name, file string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	program, err := os.ReadFile(self)
	if err != nil {
		return err
	}
	return pack(name, file, object{"Entrypoint": []string{"/node"}}, entry{name: "node", mode: 0o755, content: program})
}

// imageOf writes one that has the files of a folder, and the configuration given as JSON.
func imageOf(name, file, folder, config string) error {
	var said object
	if err := json.Unmarshal([]byte(config), &said); err != nil {
		return err
	}
	var entries []entry
	err := filepath.WalkDir(folder, func(path string, found fs.DirEntry, err error) error {
		if err != nil || path == folder {
			return err
		}
		info, err := found.Info()
		if err != nil {
			return err
		}
		inside := strings.TrimPrefix(path, folder+"/")
		if found.IsDir() {
			entries = append(entries, entry{name: inside + "/", mode: int64(info.Mode().Perm())})
			return nil
		}
		content, err := os.ReadFile(path)
		entries = append(entries, entry{inside, int64(info.Mode().Perm()), content, info.ModTime()})
		return err
	})
	if err != nil {
		return err
	}
	return pack(name, file, said, entries...)
}

func pack(name, file string, said object, files ...entry) error {
	layer, err := archive(files...)
	if err != nil {
		return err
	}
	platform := object{"architecture": runtime.GOARCH, "os": runtime.GOOS}
	config := text(object{"architecture": runtime.GOARCH, "os": runtime.GOOS,
		"config": said,
		"rootfs": object{"type": "layers", "diff_ids": []string{digest(layer)}}})
	manifest := text(object{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
		"config": described("application/vnd.oci.image.config.v1+json", config),
		"layers": []object{described("application/vnd.oci.image.layer.v1.tar", layer)}})
	found := described("application/vnd.oci.image.manifest.v1+json", manifest)
	found["platform"] = platform
	found["annotations"] = object{"io.containerd.image.name": name}
	index := text(object{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.index.v1+json",
		"manifests": []object{found}})
	whole, err := archive(entry{name: "oci-layout", mode: 0o644, content: text(object{"imageLayoutVersion": "1.0.0"})},
		entry{name: "index.json", mode: 0o644, content: index}, blob(layer), blob(config), blob(manifest))
	if err != nil {
		return err
	}
	return os.WriteFile(file, whole, 0o644)
}

type entry struct {
	name    string
	mode    int64
	content []byte
	// Kept as in a Dockerfile's COPY, because the JVM rejects an AOT cache if the times of its libraries have changed.
	modified time.Time
}

func archive(entries ...entry) ([]byte, error) {
	// Allocated once, because a buffer that grows copies a large image many times. Headers and padding fit into 2 KiB.
	var out bytes.Buffer
	size := 0
	for _, e := range entries {
		size += len(e.content) + 2048
	}
	out.Grow(size)
	writer := tar.NewWriter(&out)
	for _, e := range entries {
		if err := writer.WriteHeader(&tar.Header{Name: e.name, Mode: e.mode, Size: int64(len(e.content)), ModTime: e.modified}); err != nil {
			return nil, err
		}
		if _, err := writer.Write(e.content); err != nil {
			return nil, err
		}
	}
	err := writer.Close()
	return out.Bytes(), err
}

func blob(content []byte) entry {
	return entry{name: fmt.Sprintf("blobs/sha256/%x", sha256.Sum256(content)), mode: 0o644, content: content}
}

func described(kind string, content []byte) object {
	return object{"mediaType": kind, "digest": digest(content), "size": len(content)}
}

func digest(content []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(content)) }

// text cannot fail: nothing but words and numbers is in it.
func text(o object) []byte {
	content, _ := json.Marshal(o)
	return content
}

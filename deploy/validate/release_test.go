package validate

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goreleaser/nfpm/v2"
	_ "github.com/goreleaser/nfpm/v2/deb"
	"github.com/goreleaser/nfpm/v2/files"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// recipe is what .goreleaser.yaml says about Debian's package; goreleaser gives it to the same
// library.
type recipe struct {
	Builds []struct {
		Main    string   `json:"main"`
		LDFlags []string `json:"ldflags"`
	} `json:"builds"`
	Archives []struct {
		Files []string `json:"files"`
	} `json:"archives"`
	Packages []struct {
		Name        string   `json:"package_name"`
		Formats     []string `json:"formats"`
		Bindir      string   `json:"bindir"`
		Section     string   `json:"section"`
		Maintainer  string   `json:"maintainer"`
		Homepage    string   `json:"homepage"`
		License     string   `json:"license"`
		Description string   `json:"description"`
		Contents    []struct {
			Source      string `json:"src"`
			Destination string `json:"dst"`
			Type        string `json:"type"`
		} `json:"contents"`
		Scripts struct {
			PostInstall string `json:"postinstall"`
			PreRemove   string `json:"preremove"`
		} `json:"scripts"`
	} `json:"nfpms"`
}

func readRecipe(t *testing.T) recipe {
	text, err := os.ReadFile("../../.goreleaser.yaml")
	require.NoError(t, err)
	var r recipe
	require.NoError(t, yaml.Unmarshal(text, &r))
	require.Len(t, r.Packages, 1)
	return r
}

// pack builds the package around a file that stands for the binary.
func (r *recipe) pack(t *testing.T, binary string) string {
	p := r.Packages[0]
	info := &nfpm.Info{
		Name: p.Name, Arch: "amd64", Platform: "linux", Version: "v1.2.3", Section: p.Section, Maintainer: p.Maintainer,
		Homepage: p.Homepage, License: p.License, Description: p.Description,
	}
	root := func(name string) string { return filepath.Join("../..", name) }
	info.Contents = files.Contents{
		{Source: binary, Destination: p.Bindir + "/lockstep", FileInfo: &files.ContentFileInfo{Mode: 0o755}},
	}
	for _, c := range p.Contents {
		one := &files.Content{Destination: c.Destination, Type: c.Type}
		if c.Source != "" {
			one.Source = root(c.Source)
		}
		info.Contents = append(info.Contents, one)
	}
	info.Scripts = nfpm.Scripts{PostInstall: root(p.Scripts.PostInstall), PreRemove: root(p.Scripts.PreRemove)}
	info = nfpm.WithDefaults(info)
	require.NoError(t, nfpm.PrepareForPackager(info, "deb"))
	packager, err := nfpm.Get("deb")
	require.NoError(t, err)
	name := filepath.Join(t.TempDir(), "lockstep.deb")
	out, err := os.Create(name)
	require.NoError(t, err)
	require.NoError(t, packager.Package(info, out))
	require.NoError(t, out.Close())
	return name
}

// The package brings what the unit starts and reads, as Debian's own tool sees it.
func TestThePackageFitsItsUnit(t *testing.T) {
	if _, err := exec.LookPath("dpkg-deb"); err != nil {
		t.Skip("dpkg-deb is not installed, and it is what reads the package: install Debian's package dpkg")
	}
	r := readRecipe(t)
	require.Equal(t, []string{"deb"}, r.Packages[0].Formats)
	binary := filepath.Join(t.TempDir(), "lockstep")
	require.NoError(t, os.WriteFile(binary, []byte("binary"), 0o755))
	deb, into := r.pack(t, binary), t.TempDir()
	out, err := exec.Command("dpkg-deb", "--raw-extract", deb, into).CombinedOutput()
	require.NoError(t, err, string(out))

	unit, err := os.ReadFile(into + "/usr/lib/systemd/system/lockstep.service")
	require.NoError(t, err)
	started := regexp.MustCompile(`(?m)^ExecStart=(\S+) .*--config (\S+)$`).FindStringSubmatch(string(unit))
	require.NotNil(t, started)
	program, err := os.Stat(into + started[1])
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o755), program.Mode())
	require.DirExists(t, into+filepath.Dir(started[2]))
	require.NoFileExists(t, into+started[2], "an upgrade must not touch a node's settings")
	require.FileExists(t, into+"/usr/share/doc/lockstep/examples/lockstep.yaml")
	for _, script := range []string{"postinst", "prerm"} {
		out, err := exec.Command("sh", "-n", into+"/DEBIAN/"+script).CombinedOutput()
		require.NoError(t, err, string(out))
	}
}

// The linker ignores a variable that does not exist, and an archive a file.
func TestTheRecipeNamesWhatExists(t *testing.T) {
	r := readRecipe(t)
	require.FileExists(t, filepath.Join("../..", r.Builds[0].Main, "main.go"))
	stamped := regexp.MustCompile(`-X github\.com/lockstepdb/lockstep/(\S+)\.(\w+)=`).
		FindAllStringSubmatch(strings.Join(r.Builds[0].LDFlags, " "), -1)
	require.Len(t, stamped, 2)
	for _, v := range stamped {
		text, err := os.ReadFile(filepath.Join("../..", v[1], "build.go"))
		require.NoError(t, err)
		require.Regexp(t, `(?m)^\s`+v[2]+`\s+string$`, string(text))
	}
	for _, name := range r.Archives[0].Files {
		require.FileExists(t, filepath.Join("../..", name))
	}
}

package manual

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// imageCopier copies one Markdown file's images to the site. Teachers edit the exercises' files, so an image that can't
// be shown gets a warning, and is never an error.
type imageCopier struct {
	source fs.FS
	file   string            // the Markdown file
	files  map[string][]byte // the site's files, which receive the images
	note   func(format string, args ...any)
}

// readmeAnimation is left out, because it's larger than the rest of the manual.
const readmeAnimation = "docs/pictures/first-minute.gif"

var imageTypes = []string{".png", ".jpg", ".jpeg", ".gif", ".webp", ".avif", ".svg"}

// addImage points a Markdown image at its copy on the site. If it can't be shown, its description takes its place.
func (c imageCopier) addImage(n *ast.Image) {
	address := decodeText(n.Destination)
	if address == readmeAnimation {
		n.Parent().RemoveChild(n.Parent(), n)
		return
	}
	if inlineBitmap.MatchString(address) {
		return
	}
	name, data, ok := c.read(address)
	if !ok {
		replaceWithChildren(n)
		return
	}
	if isBookDiagram := partStem(c.file) != "" && path.Ext(name) == ".svg"; isBookDiagram {
		// Inline it, so that essay.css can apply the page's colours.
		n.Parent().ReplaceChild(n.Parent(), n, rawHTML(template.HTML(data)))
		return
	}

	image := storeImage(c.files, name, data)
	n.Destination = []byte(image.Name)
	if image.Width > 0 {
		n.SetAttributeString("width", []byte(strconv.Itoa(image.Width)))
		n.SetAttributeString("height", []byte(strconv.Itoa(image.Height)))
	}
	if isInLink(n) {
		return
	}

	// Link the image to itself, so that a tap on a phone opens it at full size.
	enlarge := ast.NewLink()
	enlarge.Destination = n.Destination
	n.Parent().ReplaceChild(n.Parent(), n, enlarge)
	enlarge.AppendChild(enlarge, n)
}

func isInLink(n ast.Node) bool {
	for parent := n.Parent(); parent != nil; parent = parent.Parent() {
		if parent.Kind() == ast.KindLink {
			return true
		}
	}
	return false
}

// add copies the image at address to the site, and returns its address there, or "" if it can't be shown.
func (c imageCopier) add(address string) string {
	if inlineBitmap.MatchString(address) {
		return address
	}
	name, data, ok := c.read(address)
	if !ok {
		return ""
	}
	return storeImage(c.files, name, data).Name
}

// addLinked is like add for a link's address. It returns "" without a warning unless the link is to an image file in the
// source.
func (c imageCopier) addLinked(address string) string {
	if _, err := c.locate(address); err != nil {
		return ""
	}
	return c.add(address)
}

// inlineBitmap matches a data URL that a page can keep as it is. An SVG can't stay, because it may have scripts.
var inlineBitmap = regexp.MustCompile(`(?i)^data:image/(png|jpe?g|gif|webp|avif)[;,]`)

// inlineSVG matches an SVG's data URL, and captures its parameters and its data.
var inlineSVG = regexp.MustCompile(`(?is)^data:image/svg\+xml(;[^,]*)?,(.*)`)

// read returns the path and contents of the image at address. If the site can't show it, read prints a warning.
func (c imageCopier) read(address string) (name string, data []byte, ok bool) {
	name, data, err := c.load(address)
	if err != nil {
		c.note("%s: the manual omits the image %.200q, because %v", c.file, address, err)
	}
	return name, data, err == nil
}

func (c imageCopier) load(address string) (name string, data []byte, err error) {
	if match := inlineSVG.FindStringSubmatch(address); match != nil {
		data, err = decodeDataURL(match[1], match[2])
		return "inline.svg", data, err
	}

	if name, err = c.locate(address); err != nil {
		return "", nil, err
	}
	if data, err = fs.ReadFile(c.source, name); err != nil {
		return "", nil, errors.New("the file is missing. Put it beside that page, run `go generate`, and rebuild raftarium")
	}
	return name, data, nil
}

// percentEscape matches one escaped byte. A browser keeps any other percent sign, as in width='100%'.
var percentEscape = regexp.MustCompile(`%[[:xdigit:]]{2}`)

// base64Parameter matches the end of a data URL's parameters if its data is in base64.
var base64Parameter = regexp.MustCompile(`(?i);\s*base64\s*$`)

// decodeDataURL returns the contents of a data URL, given the text before and after its comma.
func decodeDataURL(parameters, text string) ([]byte, error) {
	text = percentEscape.ReplaceAllStringFunc(text, func(escape string) string {
		unescaped, _ := url.PathUnescape(escape) // the pattern matches only valid escapes
		return unescaped
	})
	if !base64Parameter.MatchString(parameters) {
		return []byte(text), nil
	}

	text = strings.Join(strings.Fields(text), "")
	data, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "="))
	if err != nil {
		return nil, errors.New("its data is damaged. Save it as a file beside that page, link to the file, run `go generate`, and rebuild raftarium")
	}
	return data, nil
}

// locate converts an image's address to a path in the source. As on GitHub, a leading slash means the source's root.
func (c imageCopier) locate(address string) (string, error) {
	name := address
	if u, err := url.Parse(address); err == nil { // otherwise it's a plain name, such as 100%.png
		if u.Host != "" {
			return "", errors.New("it's on another site. Save a copy beside that page, link to the copy, run `go generate`, and rebuild raftarium")
		}
		name = u.Path
	}
	if !slices.Contains(imageTypes, strings.ToLower(path.Ext(name))) {
		return "", fmt.Errorf("its type isn't one of %s", strings.Join(imageTypes, ", "))
	}
	if fromRoot, ok := strings.CutPrefix(name, "/"); ok {
		return path.Clean(fromRoot), nil
	}
	return path.Join(path.Dir(c.file), name), nil
}

// siteImage is an image file on the site. Pages declare a PNG's size so that the text doesn't shift when it loads.
type siteImage struct {
	Name          string // includes the cache-busting hash
	Width, Height int    // 0 unless it's a PNG
}

// ourPicture matches the manual's own pictures, and captures the file name.
var ourPicture = regexp.MustCompile(`^docs/pictures/([a-z0-9-]+\.png)$`)

// pngHeader precedes a PNG's width and height.
const pngHeader = "\x89PNG\r\n\x1a\n\x00\x00\x00\x0dIHDR"

// storeImage adds an image to the site's files. They share one directory, so only our own pictures keep their names.
// Any other image is named after its hash, which is unique and safe in a URL.
func storeImage(files map[string][]byte, file string, data []byte) siteImage {
	extension := strings.ToLower(path.Ext(file))
	if extension == ".svg" {
		data = withoutScripts(data)
	}

	hash := hashBytes(data)
	name := hash + extension
	if match := ourPicture.FindStringSubmatch(file); match != nil {
		name = match[1]
	}
	files[name] = data

	// Parse the size by hand, because importing image/png would slow down the first build of cmd/demo.
	image := siteImage{Name: name + "?" + hash}
	if size, isPNG := bytes.CutPrefix(data, []byte(pngHeader)); isPNG && len(size) >= 8 {
		image.Width = int(binary.BigEndian.Uint32(size))
		image.Height = int(binary.BigEndian.Uint32(size[4:]))
	}
	return image
}

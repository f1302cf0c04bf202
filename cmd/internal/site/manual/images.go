package manual

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"html"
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

// imageElement matches a comment or an img element. For an element, it captures the attributes before src, the value
// of src with any quotes, and the rest.
var imageElement = regexp.MustCompile(
	`(?is)<!--.*?-->|<img((?:"[^"]*"|'[^']*'|[^>])*?)\ssrc\s*=\s*("[^"]*"|'[^']*'|[^\s>]+)((?:"[^"]*"|'[^']*'|[^>])*>)`)

// addImageElements is like addImage for the img elements in an HTML node, whose source text is markup. Authors use them
// on GitHub to set an image's width.
func (c imageCopier) addImageElements(n ast.Node, markup string) {
	edited := imageElement.ReplaceAllStringFunc(markup, func(element string) string {
		match := imageElement.FindStringSubmatch(element)
		quotedAddress := match[2]
		if isComment := quotedAddress == ""; isComment {
			return element
		}
		name, data, ok := c.read(html.UnescapeString(strings.Trim(quotedAddress, `"'`)))
		if !ok {
			return ""
		}
		return `<img` + match[1] + ` src="` + storeImage(c.files, name, data).Name + `"` + match[3]
	})
	if edited != markup {
		n.Parent().ReplaceChild(n.Parent(), n, rawHTML(template.HTML(edited)))
	}
}

// read returns the path and contents of the image at address. If the site can't show it, read prints a warning.
func (c imageCopier) read(address string) (name string, data []byte, ok bool) {
	name, err := c.locate(address)
	if err == nil {
		if data, err = fs.ReadFile(c.source, name); err != nil {
			err = errors.New("the file is missing. Put it beside that page, and rebuild raftarium")
		}
	}
	if err != nil {
		c.note("%s: the manual omits the image %q, because %v", c.file, address, err)
	}
	return name, data, err == nil
}

// locate converts an image's address to a path in the source. As on GitHub, a leading slash means the source's root.
func (c imageCopier) locate(address string) (string, error) {
	name := address
	if u, err := url.Parse(address); err == nil { // otherwise it's a plain name, such as 100%.png
		if u.Host != "" {
			return "", errors.New("it's on another site. Save a copy beside that page, link to the copy, and rebuild raftarium")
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
	hash := hashBytes(data)
	name := hash + strings.ToLower(path.Ext(file))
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

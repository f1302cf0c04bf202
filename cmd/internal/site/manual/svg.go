package manual

import (
	"encoding/base64"
	"fmt"
	"regexp"
	"strings"
)

// withoutScripts returns an SVG file that looks like svg, but runs none of its scripts.
//
// An SVG that is opened at its own address is a page of the site, and a static host sends no header that would stop its
// scripts. But browsers never run the scripts of an SVG that is used as an image. So the result is just one image
// element with the original as its data, which is safer than searching the original for every way to write a script.
func withoutScripts(svg []byte) []byte {
	const wrapper = `<svg xmlns="http://www.w3.org/2000/svg"%s><image width="100%%" height="100%%" href="data:image/svg+xml;base64,%s"/></svg>` + "\n"
	return fmt.Appendf(nil, wrapper, sizeAttributes(rootAttributes(svg)), base64.StdEncoding.EncodeToString(svg))
}

// svgLength matches a number with an optional unit. Only such text may pass from an SVG into its wrapper.
var svgLength = regexp.MustCompile(`^[\d.][\d.eE+-]*([A-Za-z]*|%)$`)

// sizeAttributes formats the attributes that give a wrapper the same size as the SVG with the given root element.
func sizeAttributes(root map[string]string) (attributes string) {
	isFixed := true
	for _, name := range []string{"width", "height"} {
		length := strings.TrimSpace(root[name])
		isValid := svgLength.MatchString(length)
		if isValid {
			attributes += fmt.Sprintf(` %s="%s"`, name, length)
		}
		isFixed = isFixed && isValid && !strings.HasSuffix(length, "%")
	}
	if isFixed {
		return attributes
	}

	// Without a fixed size, the view box sets the aspect ratio.
	box := strings.Fields(strings.ReplaceAll(root["viewbox"], ",", " "))
	if len(box) == 4 && svgLength.MatchString(box[2]) && svgLength.MatchString(box[3]) {
		attributes += fmt.Sprintf(` viewBox="0 0 %s %s"`, box[2], box[3])
	}
	return attributes
}

// rootAttributes returns the attributes of an SVG's first element, keyed by their lower-case names. It doesn't use
// encoding/xml, which would slow down the first build of cmd/demo.
func rootAttributes(svg []byte) map[string]string {
	attributes := map[string]string{}
	for _, tag := range startTag.FindAllSubmatch(svg, -1) {
		if isComment := len(tag[1]) == 0; isComment {
			continue
		}
		for _, attribute := range tagAttribute.FindAllString(string(tag[2]), -1) {
			name, value := parseAttribute(attribute)
			attributes[name] = value
		}
		break
	}
	return attributes
}

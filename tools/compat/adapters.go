package main

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// Users have pasted the released adapters into their sites, so the functions of this file read each reply as those
// copies do. Never update them to match a newer adapter. They decode into maps, because encoding/json ignores the
// case of a struct's field names, and the adapters do not.
//
// The first adapters for Hexo and Hugo published the figures of drafts, so the command refuses them, as the changelog
// says. Their successors are read here, and must give the recorded figures.

// adapters lists what each generator gets for the requests in posts.zip.
func (c cli) adapters() (string, error) {
	if err := c.buildWebApp(); err != nil {
		return "", err
	}
	c.cwd = filepath.Join(c.files, "generated")
	var facts strings.Builder
	for _, generator := range []string{"hexo", "mkdocs"} {
		for _, page := range []string{"index", "page", "text"} {
			if err := c.listFiltered(&facts, generator, generator+"-"+page); err != nil {
				return "", err
			}
		}
	}
	for _, request := range []string{"mdbook-0.4", "mdbook-0.5"} {
		if err := c.listBook(&facts, request); err != nil {
			return "", err
		}
	}
	// The site has the figures and the index that the release wrote, as it does if the author commits them.
	if _, err := c.call(nil, "render content --generator hugo"); err != nil {
		return "", err
	}
	err := c.listHugoPages(&facts)
	return facts.String(), err
}

// request returns a stored request of an adapter.
func (c cli) request(name string) (string, error) {
	return readText(filepath.Join(c.cwd, "requests", name+".json"))
}

// listFiltered publishes a page as the adapters of Hexo and MkDocs do, and lists its figures.
func (c cli) listFiltered(facts *strings.Builder, generator, name string) error {
	sent, err := c.request(name)
	if err != nil {
		return err
	}
	stdin := sent
	if generator == "hexo" {
		stdin = strings.Replace(sent, "{", `{"skipsUnpublished": true,`, 1)
	}
	received, err := c.callWith(nil, stdin, "render", filepath.Join(c.cwd, "content"), "--generator", generator)
	if err != nil {
		return err
	}
	var request map[string]string
	var reply map[string]any
	if err := errors.Join(json.Unmarshal([]byte(sent), &request), json.Unmarshal([]byte(received), &reply)); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	markdown, hasMarkdown := reply["markdown"].(string)
	files, hasFiles := reply["files"].(map[string]any)
	fmt.Fprintf(facts, "%s: .markdown is a string\t%v\n", name, hasMarkdown)
	fmt.Fprintf(facts, "%s: .files is an object\t%v\n", name, hasFiles)

	// Both generators give a page a folder of its own.
	folder := strings.TrimSuffix(strings.TrimSuffix(request["path"], ".md"), "index")
	page := publishedPage{filepath.Join(c.work, name), siteRoot, folder}
	for published, source := range files {
		from := fmt.Sprint(source)
		if !filepath.IsAbs(from) {
			from = filepath.Join(c.cwd, from)
		}
		if err := page.publish(from, published); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	page.listFigures(facts, name, request["markdown"], markdown)
	return nil
}

// listBook lists the fields of the book that mdBook gets back, and the figures of its chapters.
func (c cli) listBook(facts *strings.Builder, name string) error {
	sent, err := c.request(name)
	if err != nil {
		return err
	}
	received, err := c.callWith(nil, sent, "render", "--generator", "mdbook")
	if err != nil {
		return err
	}
	fields, err := listFields(name, received)
	if err != nil {
		return err
	}
	facts.WriteString(fields)
	var request, reply any
	if err := errors.Join(json.Unmarshal([]byte(sent), &request), json.Unmarshal([]byte(received), &reply)); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	sources, chapters := map[string]string{}, map[string]string{}
	addChapters(sources, request)
	addChapters(chapters, reply)
	content := filepath.Join(c.cwd, "content")
	return eachPost(content, func(chapter, _ string) error {
		page := publishedPage{content, siteRoot, path.Dir(chapter)}
		page.listFigures(facts, name+": "+chapter, sources[chapter], chapters[chapter])
		return nil
	})
}

// addChapters adds the content of each chapter in a value of mdBook's JSON, by its path.
func addChapters(chapters map[string]string, value any) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			addChapters(chapters, item)
		}
	case map[string]any:
		if name, isChapter := value["path"].(string); isChapter {
			chapters[name], _ = value["content"].(string)
		}
		for _, field := range value {
			addChapters(chapters, field)
		}
	}
}

// listHugoPages replaces each block as the render hook does, and lists the figures.
func (c cli) listHugoPages(facts *strings.Builder) error {
	data, err := os.ReadFile(filepath.Join(c.cwd, "assets", "informerscope-figures.json"))
	if err != nil {
		return err
	}
	var top, index map[string]json.RawMessage // the hook reads only the entries of its blocks
	if err := errors.Join(json.Unmarshal(data, &top), json.Unmarshal(top["blocks"], &index)); err != nil {
		return fmt.Errorf("the index for Hugo: %w", err)
	}
	content := filepath.Join(c.cwd, "content")
	return eachPost(content, func(name, source string) error {
		page := publishedPage{filepath.Join(c.work, "hugo", name), siteRoot, strings.TrimSuffix(name, ".md")}
		var unpublished error
		rendered := codeBlock.ReplaceAllStringFunc(source, func(block string) string {
			inner := strings.Trim(matches(codeBlock, block)[0], "\n")
			var byPost map[string]map[string]any
			if json.Unmarshal(index[fmt.Sprintf("%x", sha256.Sum256([]byte(inner)))], &byPost) != nil {
				return block
			}
			for ending, figure := range byPost {
				if strings.HasSuffix(filepath.Join(content, name), ending) {
					files, _ := figure["files"].([]any)
					for _, file := range files {
						published := fmt.Sprint("informerscope-figures/", file)
						unpublished = errors.Join(unpublished, page.publish(filepath.Join(c.cwd, "assets", published), published))
					}
					return strings.ReplaceAll(fmt.Sprint(figure["html"]), `"/informerscope-figures/`, `"`+siteRoot+"informerscope-figures/")
				}
			}
			return block
		})
		page.listFigures(facts, "hugo: "+name, source, rendered)
		return unpublished
	})
}

// publish copies a file to a path in the page's site.
func (p publishedPage) publish(from, published string) error {
	to := filepath.Join(p.dir, published)
	data, err := os.ReadFile(from)
	return errors.Join(err, os.MkdirAll(filepath.Dir(to), 0o755), os.WriteFile(to, data, 0o644))
}

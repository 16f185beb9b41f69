import json, os, subprocess, sys
from mkdocs import exceptions, utils

def on_page_markdown(markdown, page, config, files):
    if "informerscope" not in markdown.lower() and "plan" not in page.meta:
        return markdown
    request = {"path": page.file.src_uri, "markdown": markdown, "root": utils.get_relative_url(".", page.url)}
    run = subprocess.run(["informerscope", "render", config.docs_dir, "--generator", "mkdocs"],
                         input=json.dumps(request).encode(), stdout=subprocess.PIPE)
    if run.returncode and "serve" in sys.argv:  # keep serving; the command has printed the error
        return markdown
    if run.returncode:
        raise exceptions.PluginError("informerscope cannot draw the figures of " + page.file.src_uri)
    out = json.loads(run.stdout)
    for path, source in out["files"].items():
        utils.copy_file(source, os.path.join(config.site_dir, path))
    return out["markdown"]

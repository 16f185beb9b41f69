package dom

// These functions return the HTML element of the same name. Use [Elem] for any other.

func A() *Node        { return Elem("a") }
func Aside() *Node    { return Elem("aside") }
func B() *Node        { return Elem("b") }
func Br() *Node       { return Elem("br") }
func Button() *Node   { return Elem("button") }
func Caption() *Node  { return Elem("caption") }
func Code() *Node     { return Elem("code") }
func DataList() *Node { return Elem("datalist") }
func Dd() *Node       { return Elem("dd") }
func Details() *Node  { return Elem("details") }
func Dialog() *Node   { return Elem("dialog") }
func Div() *Node      { return Elem("div") }
func Dl() *Node       { return Elem("dl") }
func Dt() *Node       { return Elem("dt") }
func Em() *Node       { return Elem("em") }
func Figure() *Node   { return Elem("figure") }
func H1() *Node       { return Elem("h1") }
func H2() *Node       { return Elem("h2") }
func H3() *Node       { return Elem("h3") }
func Header() *Node   { return Elem("header") }
func I() *Node        { return Elem("i") }
func Img() *Node      { return Elem("img") }
func Input() *Node    { return Elem("input") }
func Kbd() *Node      { return Elem("kbd") }
func Label() *Node    { return Elem("label") }
func Li() *Node       { return Elem("li") }
func Main() *Node     { return Elem("main") }
func Nav() *Node      { return Elem("nav") }
func Ol() *Node       { return Elem("ol") }
func Option() *Node   { return Elem("option") }
func P() *Node        { return Elem("p") }
func Pre() *Node      { return Elem("pre") }
func Section() *Node  { return Elem("section") }
func Select() *Node   { return Elem("select") }
func Small() *Node    { return Elem("small") }
func Span() *Node     { return Elem("span") }
func Summary() *Node  { return Elem("summary") }
func Table() *Node    { return Elem("table") }
func TBody() *Node    { return Elem("tbody") }
func Td() *Node       { return Elem("td") }
func Textarea() *Node { return Elem("textarea") }
func Th() *Node       { return Elem("th") }
func THead() *Node    { return Elem("thead") }
func Tr() *Node       { return Elem("tr") }
func Ul() *Node       { return Elem("ul") }
func Wbr() *Node      { return Elem("wbr") }

// These methods set the attribute of the same name. Use [Node.Attr] for any other.

func (e *Node) ColSpan(v int) *Node        { return e.Attr("colspan", v) }
func (e *Node) Disabled(v bool) *Node      { return e.Attr("disabled", v) }
func (e *Node) For(v string) *Node         { return e.Attr("for", v) }
func (e *Node) Hidden(v bool) *Node        { return e.Attr("hidden", v) }
func (e *Node) Href(v string) *Node        { return e.Attr("href", v) }
func (e *Node) ID(v string) *Node          { return e.Attr("id", v) }
func (e *Node) Lang(v string) *Node        { return e.Attr("lang", v) }
func (e *Node) List(v string) *Node        { return e.Attr("list", v) }
func (e *Node) Max(v any) *Node            { return e.Attr("max", v) }
func (e *Node) Min(v any) *Node            { return e.Attr("min", v) }
func (e *Node) Name(v string) *Node        { return e.Attr("name", v) }
func (e *Node) Open(v bool) *Node          { return e.Attr("open", v) }
func (e *Node) Placeholder(v string) *Node { return e.Attr("placeholder", v) }
func (e *Node) ReadOnly(v bool) *Node      { return e.Attr("readonly", v) }
func (e *Node) Rel(v string) *Node         { return e.Attr("rel", v) }
func (e *Node) Role(v string) *Node        { return e.Attr("role", v) }
func (e *Node) Rows(v int) *Node           { return e.Attr("rows", v) }
func (e *Node) Scope(v string) *Node       { return e.Attr("scope", v) }
func (e *Node) Selected(v bool) *Node      { return e.Attr("selected", v) }
func (e *Node) Spellcheck(v bool) *Node    { return e.Attr("spellcheck", v) }
func (e *Node) Step(v any) *Node           { return e.Attr("step", v) }
func (e *Node) TabIndex(v int) *Node       { return e.Attr("tabindex", v) }
func (e *Node) Target(v string) *Node      { return e.Attr("target", v) }
func (e *Node) Title(v string) *Node       { return e.Attr("title", v) }
func (e *Node) Type(v string) *Node        { return e.Attr("type", v) }
func (e *Node) Value(v any) *Node          { return e.Attr("value", v) }

// Aria sets the attribute aria-NAME.
func (e *Node) Aria(name string, v any) *Node { return e.Attr("aria-"+name, v) }

// DataSet sets the attribute data-NAME.
func (e *Node) DataSet(name string, v any) *Node { return e.Attr("data-"+name, v) }

// These methods set the handler of the event of the same name. Use [Node.On] for any other.

func (e *Node) OnChange(h Handler) *Node  { return e.On("change", h) }
func (e *Node) OnClick(h Handler) *Node   { return e.On("click", h) }
func (e *Node) OnInput(h Handler) *Node   { return e.On("input", h) }
func (e *Node) OnKeyDown(h Handler) *Node { return e.On("keydown", h) }

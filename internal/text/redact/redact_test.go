package redact

import (
	"encoding/json"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// In each case, «» encloses what must be hidden. All credentials are made up.
var credentials = []string{
	// Environment variables.
	`DB_PASSWORD=«hunter2» PGPASSWORD=«swordfish» JWT_SECRET=«made-up» SECRET_KEY_BASE=«abc» STRIPE_KEY=«a1b2c3d4» LOG_LEVEL=debug`,
	`export GITHUB_TOKEN="«two words»"; MYSQL_PWD='«a"b»' DB_PASS=«1234» DB_PASSWORD_PROD=«p&ss,w;rd» run`,
	`{"env":[{"name":"A","value":"1"},{"name":"DB_PASSWORD","value":"«hunter2»"},{"name":"B","value":"2"}]}`,
	`[{"value":"«hunter2»","name":"API_TOKEN"},{"value":"info","name":"LOG"}]`,
	`"Env":[{"Name":"db.password","Value":"«a\"b\\»","ValueFrom":null}]`,
	`[]core.EnvVar{core.EnvVar{Name:"DB_PASSWORD", Value:"«hunter2»", ValueFrom:(*core.EnvVarSource)(nil)}}`,
	`[]EnvVar{EnvVar{Name:DB_PASSWORD,Value:«two words»,ValueFrom:nil,},EnvVar{Name:A,Value:b,ValueFrom:nil,},}`,
	`[{Name:API_KEY Value:«swordfish» ValueFrom:nil}] [{API_KEY «swordfish» nil}] map[name:API_KEY value:«swordfish»]`,
	"env:\n- name: DB_PASSWORD\n  value: «two words»\n- name: MODE\n  value: fast\n- name: TOKEN\n  value: |\n    «abc»\n- name: B",
	"  {\n  \tName: \"DB_PASSWORD\",\n- \tValue: \"«old»\",\n+ \tValue: \"«new»\",\n  }",
	`httpHeaders: [{name: X-Api-Key, value: «abc»}, {name: Accept, value: json}]`,
	`[{"name":"TOKEN","default":"«abc»"},{"name":"MODE","default":"fast"},{"ParameterKey":"DBPassword","ParameterValue":"«abc»"}]`,
	`define('DB_PASSWORD', '«abc»'); define( "API_TOKEN", "«abc»" ); define('DB_USER', 'app');`,
	// Commands.
	`app --client-secret=«abc» --db-password «swordfish» -token «abc» --verbose -Dspring.datasource.password=«abc»`,
	`["--password","«two words»","--port","80","--api-key=«abc»"]`,
	`[]string{"redis-server", "--requirepass", "«abc»"} [--token «abc»]`,
	"args:\n- --password\n- «swordfish»\n- --port",
	`command "redis-cli -h db -a «swordfish» ping" timed out`,
	`/usr/bin/mysqladmin -uroot -p«hunter2» ping; mysql -p'«a b»' shop`,
	`["mysql","-p«hunter2»"] sshpass -p «abc» ssh db; docker login -u me -p «abc»`,
	`curl -u admin:«hunter2» --user=me:«abc» https://db; helm --set auth.rootPassword=«abc»,replicas=2`,
	`CREATE USER a WITH PASSWORD '«abc»'; CREATE USER b IDENTIFIED BY '«abc»'`,
	// Configuration files.
	"db:\n  user: app\n  password: «correct horse battery»\n  port: 5432\n",
	"password: «swordfish»\nuser: app",
	"[db]\npassword = «two words»\naws_secret_access_key = «abc/def+g»\nspring.datasource.password=«abc»\nport = 1",
	"credentials:\n  pin: «abc»\n  name: db\ntokens:\n- «abc»\nport: 1",
	"port 6379\nrequirepass «swordfish»\nmachine db login me password «hunter2»",
	`<user>app</user><password>«two words»</password>`,
	"<db>\n  <apiKey>\n    «abc»\n  </apiKey>\n  <passwordFile>/etc/db/pw</passwordFile>\n  <token></token>\n</db>",
	"<property>\n<name>fs.s3a.secret.key</name>\n<value>«abc»</value>\n</property><name>fs.region</name><value>eu</value>",
	"[OUTPUT]\n  Name es\n  HTTP_User elastic\n  HTTP_Passwd «swordfish»\n  Match *\n",
	"host smtp\npassword «swordfish»\ntoken expired\nauth_token «abc»",
	`proxy_set_header X-Api-Key "«swordfish»"; proxy_set_header Host "web"; proxy_set_header X-Token $http_token;`,
	"proxy_set_header X-Auth-Token «abc»;\nproxy_pass http://web;",
	`RABBITMQ_ERLANG_COOKIE=«swordfish» STRIPE_KEY=«EmfBuMSfejtZWE» SORT_KEY=LastTransitionTime`,
	`{"password" => "«abc»", "user" => "app"} token: <nil> cannot read db-password twice; retrying`,
	`{"password":«123456»,"credentials":{"pin":"«abc»","secretName":"db"},"tokens":["«a»","«b»"],"port":1}`,
	`{"auths":{"r.example.com":{"username":"me","auth":"«bWU6YWJj»"}}} client-key-data: «QUJD»`,
	`map[password:«swordfish» user:app] Config{Password:"«abc»"} 'api_key' => '«abc»'`,
	`line 3: password: «swordfish»`,
	`invalid token: «a1b2c3d4» was rejected; wrong password: «swordfish»`,
	`spec.adminPassword: Invalid value: "«abc»": too short`,
	`env DB_PASSWORD: «ABC» is invalid; ENV API_TOKEN «a1b2c3d4»; env[name=DB_PASSWORD].value: «abc»`,
	`the password is «hunter2»; invalid API key: «a1b2c3d4»; Incorrect API key provided: «a1b2c3d4».`,
	`[{"op":"replace","path":"/data/password","value":"«abc»"}] <add key="password" value="«abc»"/> curl -uadmin:«abc»`,
	// Secrets that a message or an annotation quotes.
	`{"apiVersion":"v1","data":{"name":"«YWJj»","url":"«ZGVm»"},"kind":"Secret","metadata":{"name":"db"}}`,
	"kind: Secret\ndata:\n  a: «YWJj»\ntype: Opaque",
	`patch {"stringData":{"config":"«abc»"}} failed`,
	// URLs.
	`postgres://app:«hunter2»@db:5432/app redis://:«abc»@cache amqp://me:«p@ss#?»@mq/ mongodb+srv://a:«1234»@db`,
	`parse "postgres://app:«ab/cd»@db:5432/app": invalid port ":«ab»" after host`,
	`clone 'https://«a1b2c3d4»@git.example.com/a' https://«a1b2c3d4»:x-oauth-basic@git.example.com`,
	`app:«p@ss»@tcp(db:3306)/shop app:«abc»@db:5432/shop jdbc:oracle:thin:app/«abc»@db`,
	`Server=db;Uid=sa;Pwd=«abc»;Database=shop AccountName=a;AccountKey=«YWJj==»;Suffix=b host=db password=«abc» sslmode=require`,
	`Get "https://a.example.com/b?v=1&sig=«abc%2F»&access_token=«abc»&X-Amz-Signature=«abc»&key=«a1b2c3d4»&page=2": EOF`,
	`Post "https://hooks.slack.com/services/«T0/B0/abc»": timeout`,
	`dial postgres://app:«hunt…»`,
	// Headers, tokens and keys.
	`Authorization: Bearer «abc» and Proxy-Authorization: Basic «YTpi» and Bearer «a1b2c3d4»`,
	`map[Accept:[json] X-Auth-Token:[«abc»]] {"Authorization":["«Bearer abc»"]}`,
	"Cookie: «a=b; c=d»\nAccept: json",
	`rejected «eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.c2ln».`,
	"bad «ghp_" + "MadeUp0123456789», «glpat-" + "MadeUp0123456789», «AKIA" + "MADEUP0123456789», «xoxb-" + "12-34-MadeUpAbc» and sha256~«MadeUp»",
	"-----BEGIN RSA PRIVATE KEY-----«\nProc-Type: 4,ENCRYPTED\nYWJj\n»-----END RSA PRIVATE KEY----- is invalid",
	`key «LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpZV0pq+abc=» is invalid`,
}

var ordinary = []string{
	`missing keys ("password", "user") or ["DB_PASSWORD", "DB_USER"]`,
	`secret "db" not found`, `secrets "db-password" is forbidden: User "system:serviceaccount:a:b" cannot get resource "secrets"`,
	`token expired`, `token: expired`, `the token bucket is empty`, `rate: Wait(n=1) would exceed the token bucket's burst`,
	`failed to get token: context deadline exceeded`, `cannot refresh token: oauth2: cannot fetch token: 401 Unauthorized`,
	`failed to fetch token: Post "https://login.example.com:443/token": EOF`, `failed to get secret: Secret "db" not found`,
	`error reading credentials: open /var/run/secrets/token: no such file`, `cannot load credentials: shop/db-creds not found`,
	`failed to get secret shop/db-password: NotFound`, `secret "api-token": unavailable`, `invalid password: too short`,
	`password authentication failed for user "app"`, `couldn't find key password in Secret shop/db`, `spec.password: Required value`,
	`MountVolume.SetUp failed for volume "token" : failed to sync secret cache: timed out`, `no key "password" in the Secret`,
	`exceeded quota: q, requested: secrets=1, used: count/secrets=10, limited: secrets=10`, `Basic authentication failed for root@tcp(db:3306)`,
	`failed to get credentials: NoCredentialProviders: no valid providers`, `--- PASS: TestFoo (0.00s)`, `token "db1abc" not found`,
	`spec.secret: Invalid value: exactly one field must be set`, `cannot parse private key: tls: bad`, `--kubeconfig=kubeconfig.yaml`,
	`automountServiceAccountToken: false`, `tokenExpirationSeconds: 3600`, `secretName: db1abc`, `serverCASecret: orders-ca`, `secret=shop/db`,
	`{"imagePullSecrets":[{"name":"regcred1"}],"secret":{"secretName":"db","defaultMode":420,"items":[{"key":"a","path":"b"}]}}`,
	`{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"db","key":"password"}}}`, `{"name":"DB_PASSWORD","value":"$(OTHER)"}`,
	`{"serviceAccountToken":{"audience":"vault","expirationSeconds":3607,"path":"token"}}`, `{"password":{"name":"db","key":"pw"}}`,
	`{Name:DB_PASSWORD Value: ValueFrom:&EnvVarSource{}}`, `Secret:(*core.SecretVolumeSource)(nil), ServiceAccountToken:(*core.Projection)(nil)`,
	`--token-file=/var/run/token --kubeconfig /etc/kube/config --tls-private-key-file=tls.key --authorization-mode=RBAC --secret-name db`,
	`use --token or --password --stdin; "--password" is required`, `["--password=","--port"]`, `password= user=app`,
	`GOOGLE_APPLICATION_CREDENTIALS=/etc/gcp/Key.json DB_PASSWORD_FILE=pw TLS_SECRET=web-tls MAX_TOKENS=4096 PASSWORD=${DB_PASSWORD} PWD=/home/app`,
	`{"secretKey":"password","topologyKey":"zone","key":"node.kubernetes.io/not-ready","passwordEncryption":"scram-sha-256"}`,
	`web:1.2@sha256:0123abcd oci://r.example.com:5000/web@sha256:0123 docker://web:1.2@sha256:0123 main@sha1:0123`,
	`ssh://git@git.example.com:22/a git@git.example.com:a/b https://a.example.com:8443/users/me@example.com https://[::1]:6443/api`,
	`mkdir -p /data; ssh -p 22 db; ls -a dir; mysql -p shop; docker run -u 1000:1000`, `sk-learn-5d4f8c7b9-x2x4z hf_cache_directory ASIA_PACIFIC_1`,
	"-----BEGIN CERTIFICATE-----\nYWJj\n-----END CERTIFICATE-----", `Bearer token is missing; Bearer realm="a1b2c3d4"`,
	"secret:\n  secretName: db\nauth:\n  enabled: true\n  mode: basic\n", `{"kind":"SecretStore","data":{"a":"b"}}`, `bypass=always compass: north`,
}

// expand returns the input of a case and the expected result, after encode has been applied to both.
func expand(c string, encode func(string) string) (input, want string) {
	c = encode(c)
	input = strings.NewReplacer("«", "", "»", "").Replace(c)
	for {
		before, rest, found := strings.Cut(c, "«")
		if want += before; !found {
			return input, want
		}
		_, c, _ = strings.Cut(rest, "»")
		want += Hidden
	}
}

func TestText(t *testing.T) {
	asJSON := func(s string) string {
		encoded, _ := json.Marshal(s)
		return string(encoded)
	}
	for name, encode := range map[string]func(string) string{
		"plain": func(s string) string { return s }, "JSON": asJSON, "quoted twice": func(s string) string { return strconv.Quote(strconv.Quote(s)) },
	} {
		for _, c := range append(credentials, ordinary...) {
			input, want := expand(c, encode)
			if got := Text(input); got != want {
				t.Errorf("%s:\n got %s\nwant %s", name, got, want)
			} else if again := Text(got); again != got {
				t.Errorf("%s, second call:\n got %s\nwant %s", name, again, got)
			}
		}
	}
}

func TestFields(t *testing.T) {
	for _, c := range []string{
		"data password=«a»", "data tls.key=«a»", "data id_rsa=«a»", "data .dockerconfigjson=«a»", "data credentials.json=«a b»",
		"metadata annotations openshift.io/token-secret.value=«a1b2c3d4»", "metadata annotations example.com/api-key=«a»",
		"env [name=DB_PASSWORD] value=«12»", "env [3] value=«a»", "args [2]=«hunter2»", "spec clientSecret=«made-up»", "spec secret=«hunter2»",
		"status credentials user pin=«a»", "status tokens [0]=«1»", "status connectionString=«a»", "spec tlsSecret=«Not A Name»",
		"env [name=DB_URL] value=postgres://app:«a»@db", "data config.yaml=token: «a1b2c3d4»",

		"status hard secrets=10", "status used count/secrets=1k", "status tokens=5", "status certificates serverCASecret=ca1",
		"spec superuserSecret=orders-superuser", "spec secretName=hunter2", "imagePullSecrets [name=a] name=regcred1", "secrets [0] name=abcdef1",
		"env [name=DB_PASSWORD] valueFrom secretKeyRef key=pw", "env [name=DB_PASSWORD] name=DB_PASSWORD", "env [name=LOG] value=debug",
		"volumes [name=token] secret secretName=db", "volumes [name=token] secret defaultMode=420", "args [0]=--port", "args [1]=serve",
		"spec automountServiceAccountToken=false", "spec tokenExpirationSeconds=3600", "spec bearerTokenFile=token", "spec token=/var/run/token",
		"metadata annotations checksum/secret=0123456789abcdef0123", "metadata labels secrets.example.com/team=a1b2c3d4",
		"status conditions [type=TokenReady] status=True", "status secretsResourceVersion superuserSecretVersion=123456",
	} {
		input, want := expand(c, strings.Clone)
		cut := strings.LastIndex(input, "=")
		if got := input[:cut+1] + FieldAt(strings.Fields(input[:cut])).Text(input[cut+1:]); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestBothValuesOfAChangeAreHiddenIfOneIs(t *testing.T) {
	for _, c := range [][3]string{{"a1b2c3d4", "swordfish", Hidden}, {"blue", "green", "green"}, {"a1b2c3d4", "$(SALT)", "$(SALT)"}} {
		if got := (Field{}).Member("salt").InChange(c[0], c[1]).Text(c[1]); got != c[2] {
			t.Errorf("%s after %s is shown as %s, want %s", c[1], c[0], got, c[2])
		}
	}
}

func TestSourceHoldsEveryRule(t *testing.T) {
	names, err := filepath.Glob("*.go")
	if err != nil || len(names) == 0 {
		t.Fatalf("found %v with the error %v", names, err)
	}
	for _, name := range names {
		isRule := name != "doc.go" && !strings.HasPrefix(name, "mask") && !strings.HasSuffix(name, "_test.go")
		if _, err := Source.ReadFile(name); err != nil && isRule {
			t.Errorf("add %s to Source", name)
		}
	}
}

func TestJSONTellsWhetherTheHiddenPartChanged(t *testing.T) {
	shown, first := Field{}.JSON(`["--token=a","--port=1"]`)
	_, otherPort := Field{}.JSON(`["--token=a","--port=2"]`)
	_, otherToken := Field{}.JSON(`["--token=b","--port=1"]`)
	if shown != `["--token=***","--port=1"]` || first != otherPort || first == otherToken {
		t.Errorf("shown %s, hidden %q, %q and %q", shown, first, otherPort, otherToken)
	}
}

func TestOrdinaryTextNeedsNoMemory(t *testing.T) {
	const message = `Operation cannot be fulfilled on deployments.apps "web": the object has been modified; {"name":"web","replicas":3}`
	if n := testing.AllocsPerRun(10, func() { Text(message) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestWorkIsLinear(t *testing.T) {
	for _, unit := range []string{"value:", "name:", "token:[", `\`, "a://", "@", "--token ", "<token>", `\u003cname\u003e `, "\napi_token \"", "password: a ", "\ntoken:\n ", " ", "name:TOKEN value:a "} {
		s := newCredentialSearch("token=" + strings.Repeat(unit, 20_000))
		limit := s.allowance
		s.scan()
		if s.allowance < -limit {
			t.Errorf("%q: read %d bytes of %d", unit, limit-s.allowance, len(s.text))
		}
	}
}

func FuzzText(f *testing.F) {
	for _, c := range append(credentials, ordinary...) {
		input, _ := expand(c, strings.Clone)
		f.Add(input)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := Text(text); got != text && !strings.Contains(got, Hidden) {
			t.Errorf("%q became %q", text, got)
		}
		Field{own: tokenField}.JSON(text)
	})
}

func BenchmarkText(b *testing.B) {
	text := strings.Join(ordinary, "\n")
	b.SetBytes(int64(len(text)))
	for b.Loop() {
		Text(text)
	}
}

module consortium/test/listener

go 1.27
